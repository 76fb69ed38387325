// Every load as corrected, and its sums by member or source. A load counts as it does for the ledger's `takenIn`.
import type { CharterEvent, PartyEvent } from '#community';
import { wordsOf } from '#engine/kernel/search';
import { addAmounts, countingDayOf, inBaseUnit, instantOf, msOf, negated, type Day, type Unit } from '#kernel';
import { facts, json, oneOf, temporal, view, type Read, type ReaderOf, type Row, type RowsOf } from '#runtime';
import type { LoadBrought } from '../intake/intake.events.ts';
import type { AnyLotEvent } from '../lot-state/lot.ts';
import type { SourceCorrected } from '../names/source.events.ts';
import type { BringerCorrected } from './bringer.ts';

const shared = { group: 'text', member: 'text?', material: 'text', amount: 'text', unit: oneOf<Unit>() } as const;

const tables = {
  /** Keyed by lot. `day` is null if an outside party owned the load, which keeps it out of all lists and sums. */
  load: temporal(
    { ...shared, source: 'text', at: 'instant', day: 'text?', owner: 'text', by: 'text', position: 'integer' },
    [['day'], ['day', 'group']],
    { tracksChanges: true },
  ),
  /** `span` is a day or a month. `source` is the first of its spellings. */
  sum: temporal({ ...shared, source: 'text?', span: 'text', loads: 'integer' }, [['span']]),
  /** The days that have loads, keyed by month. */
  month: temporal({ days: json<readonly Day[]>() }),
  /** The members whom some load names. `since` tells who was named last. */
  bringer: temporal({ loads: 'integer' }),
  /** The last load of each material that each keeper took in from a member. */
  latest: temporal({ by: 'text', lot: 'text' }),
  correction: facts({ lot: 'text', member: 'text?', former: 'text?', by: 'text', at: 'instant' }, [['lot']]),
  outsider: temporal({}),
  calendar: temporal({ timeZone: 'text' }),
} as const;

type Rows = RowsOf<typeof tables>;
type Load = Row<typeof tables.load.columns>;
export type BroughtTables = ReaderOf<typeof tables>;
export type LoadRow = Read<typeof tables.load.columns>;

export const CALENDAR = 'calendar';

/** The same for every spelling of a source, and never a member's id. */
export const groupOfSource = (source: string): string => `source:${wordsOf(source).join('') || source.trim()}`;

const monthOf = (day: Day): string => day.slice(0, 7);

function addToSums({ sum }: Rows, load: Load, loads: 1 | -1): void {
  const { day, group, member, material, unit } = load;
  if (day === null || load.amount === '0') return;
  const { amount } = loads === 1 ? load : negated(load);
  const source = member === null ? load.source : null;
  for (const span of [day, monthOf(day)]) {
    const key = `${span} ${material} ${unit} ${group}`;
    const before = sum.current(key);
    if (!before) sum.open(key, { span, group, member, source, material, unit, amount, loads });
    else if (before.loads + loads === 0) sum.close(key);
    else sum.change(key, { amount: addAmounts(before.amount, amount), loads: before.loads + loads });
  }
}

function changeLoad(rows: Rows, lot: string, patch: Partial<Load>): void {
  const before = rows.load.require(lot);
  const { member, source } = { ...before, ...patch };
  const after = { ...before, ...patch, group: member ?? groupOfSource(source) };
  addToSums(rows, before, -1);
  addToSums(rows, after, 1);
  rows.load.put(lot, after);
}

function countNaming({ bringer }: Rows, member: string | null, change: 1 | -1): void {
  if (member === null) return;
  const loads = (bringer.cell(member, 'loads') ?? 0) + change;
  if (loads === 0) bringer.close(member);
  else bringer.put(member, { loads });
}

export const broughtView = view<
  CharterEvent | PartyEvent | AnyLotEvent | SourceCorrected | LoadBrought | BringerCorrected
>()({
  name: 'brought',
  version: 3,
  tables,
  project: {
    CommunityFounded: ({ data: { timeZone } }, rows) => rows.calendar.open(CALENDAR, { timeZone }),
    PartyRegistered({ data: { party, kind } }, rows) {
      if (kind !== 'facility') rows.outsider.open(party, {});
    },

    LotRegistered({ data, time, position, actor: by }, rows) {
      if (data.cause !== undefined) return;
      const { lot, material, quantity, owner, provenance: source, occurredAt: at = instantOf(time) } = data;
      const timeZone = rows.calendar.cell(CALENDAR, 'timeZone') ?? 'UTC';
      const day = rows.outsider.current(owner) ? null : countingDayOf(msOf(at), timeZone);
      const from = { group: groupOfSource(source), member: null, source };
      const load = { ...from, material, ...inBaseUnit(quantity), at, day, owner, by, position };
      rows.load.open(lot, load);
      if (day === null) return;
      addToSums(rows, load, 1);
      const days = rows.month.cell(monthOf(day), 'days') ?? [];
      if (!days.includes(day)) rows.month.put(monthOf(day), { days: [...days, day].toSorted() });
    },

    LoadBrought({ data: { lot, member } }, rows) {
      const { by, material, unit } = rows.load.require(lot);
      changeLoad(rows, lot, { member });
      countNaming(rows, member, 1);
      rows.latest.put(`${by} ${material} ${unit}`, { by, lot });
    },

    BringerCorrected({ data: { lot, member = null, former = null }, actor, time }, rows) {
      changeLoad(rows, lot, { member });
      countNaming(rows, former, -1);
      countNaming(rows, member, 1);
      rows.correction.add({ lot, member, former, by: actor, at: instantOf(time) });
    },

    SourceCorrected: ({ data: { lot, provenance } }, rows) => changeLoad(rows, lot, { source: provenance }),

    QuantityBooked({ data: { lot, load = lot, cause, change } }, rows) {
      if (cause === 'intake')
        changeLoad(rows, load, { amount: addAmounts(rows.load.require(load).amount, inBaseUnit(change).amount) });
    },
  },
});
