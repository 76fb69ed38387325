// The yard view: each material's latest loads, each keeper's recent choices, tares and open matters.
import { inBaseUnit, type Instant, instantOf, type Quantity, type Unit } from '#kernel';
import { json, oneOf, temporal, view, type ReaderOf } from '#runtime';
import type { LotEvent } from '../lot-state/lot.events.ts';
import type { IntakeEvent, EntryKind } from './intake.events.ts';

const tables = {
  /** The latest loads' amounts in the base unit, keyed by `loadsKey`. */
  loads: temporal({ amounts: json<readonly string[]>() }),
  /** Each person's last place, and their recent sources and heaps, newest first. */
  habit: temporal({ place: 'text?', sources: json<readonly string[]>(), heaps: json<readonly string[]>() }),
  /** One row: when the first lot was recorded. */
  beginning: temporal({ at: 'instant' }),
  /** The lots that began as opening stock: when it was measured, and how much it was. */
  opening: temporal({ at: 'instant', counted: json<Quantity>() }),
  tare: temporal({ name: 'text', amount: 'text', unit: oneOf<Unit>() }),
  matter: temporal(
    {
      kind: oneOf<EntryKind>(),
      material: 'text',
      amount: 'text',
      unit: oneOf<Unit>(),
      lot: 'text?',
      party: 'text?',
      refusal: 'text',
      occurredAt: 'instant',
      openedBy: 'text',
      state: oneOf<'open' | 'resolved'>(),
      resolution: 'text?',
      resolvedBy: 'text?',
      typedParty: 'text?',
    },
    [['state'], ['lot', 'state']],
  ),
} as const;

export type YardTables = ReaderOf<typeof tables>;
export type MatterRow = NonNullable<ReturnType<YardTables['matter']['get']>>;

export const loadsKey = (material: string, unit: Unit): string =>
  `${material} ${inBaseUnit({ amount: '0', unit }).unit}`;

const FIRST_ENTRY = 'first';

export const readFirstEntryTime = ({ beginning }: YardTables): Instant | undefined => beginning.get(FIRST_ENTRY)?.at;

const MAX_RECENT = 15;

const prependToRecent = (latest: string, earlier: readonly string[]): string[] =>
  [...new Set([latest, ...earlier])].slice(0, MAX_RECENT);

export const yardView = view<LotEvent | IntakeEvent>()({
  name: 'yard',
  version: 4,
  tables,
  project: {
    LotRegistered({ data, actor, time }, rows) {
      const { lot, material, quantity, cause, provenance, place = null, occurredAt = instantOf(time) } = data;
      const { beginning, loads, habit } = rows;
      if (!beginning.current(FIRST_ENTRY)) beginning.open(FIRST_ENTRY, { at: instantOf(time) });
      if (cause === 'found') rows.opening.open(lot, { at: occurredAt, counted: quantity });
      if (cause !== undefined) return;
      const key = loadsKey(material, quantity.unit);
      const { amount } = inBaseUnit(quantity);
      const earlier = loads.current(key)?.amounts;
      if (earlier) loads.change(key, { amounts: [amount, ...earlier].slice(0, MAX_RECENT) });
      else loads.open(key, { amounts: [amount] });
      const before = habit.current(actor);
      if (before)
        habit.change(actor, { place: place ?? before.place, sources: prependToRecent(provenance, before.sources) });
      else habit.open(actor, { place, sources: [provenance], heaps: [] });
    },

    LoadTakenIn({ data: { into }, actor }, { habit }) {
      if (into === undefined) return;
      const before = habit.current(actor);
      if (before) habit.change(actor, { heaps: prependToRecent(into, before.heaps) });
      else habit.open(actor, { place: null, sources: [], heaps: [into] });
    },

    TareRecorded: ({ data: { tare, name, mass } }, rows) => rows.tare.open(tare, { name, ...mass }),
    TareRemoved: ({ data: { tare } }, rows) => rows.tare.close(tare),

    MatterOpened({ data, actor, time }, rows) {
      const {
        matter,
        kind,
        material,
        quantity,
        lot = null,
        party = null,
        typedParty = null,
        refusal,
        occurredAt = instantOf(time),
      } = data;
      const entry = { kind, material, ...quantity, lot, party, typedParty, refusal, occurredAt };
      rows.matter.open(matter, { ...entry, openedBy: actor, state: 'open', resolution: null, resolvedBy: null });
    },

    MatterResolved({ data: { matter, resolution }, actor }, rows) {
      rows.matter.change(matter, { state: 'resolved', resolution, resolvedBy: actor });
    },
  },
});
