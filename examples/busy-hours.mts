// When are loads weighed in? A rota for the scale needs to know, and no page says.
// Start with --projection examples/busy-hours.mts, and read /projections/busy-hours?weekday=Monday as a member.
import type { Projection } from 'biolithic';

const tables = {
  town: { timeZone: 'text' },
  hours: { weekday: 'text', hour: 'integer', loads: 'integer' },
} as const;

export default {
  tables,
  on: {
    'community.founded.v2'({ data }, { town }) {
      town.put('ours', { timeZone: data.timeZone });
    },
    'custody.lot-registered.v1'({ time, data: { occurredAt = time, cause } }, { town, hours }) {
      // Opening stock, other finds and products have a cause. They are no loads.
      if (cause) return;
      const { timeZone } = town.get('ours') ?? {};
      // `time` is when it was entered. A load that is entered late says when it came.
      const key = new Date(occurredAt).toLocaleString('en-GB', { timeZone, weekday: 'long', hour: '2-digit' });
      const [weekday = '', hour] = key.split(/,? /);
      hours.put(key, { weekday, hour: Number(hour), loads: (hours.get(key)?.loads ?? 0) + 1 });
    },
  },
  query: { table: 'hours', filters: ['weekday', 'hour'] },
} satisfies Projection<typeof tables>;
