// Builds one summary for each outside party together with its affiliates. Members see every summary in full.
// A party's representative sees only that party's requests and handovers: no affiliates, no patterns and no members'
// reports.
import { affiliatesOf, countedAs, type CommunityTables } from '#community';
import { maySee, negated, type Instant, type Period, type Quantity, type Viewer } from '#kernel';
import { mapPage, toPageOptions, type Page, type Read, type RequestedPage, type Secrets } from '#runtime';
import { countEntries, listEntries, type Selection } from '../day-counts/index.ts';
import {
  byTime,
  toHandoverEntry,
  findPatterns,
  type Pattern,
  type SiphoningTables,
  type TallyRow,
} from './patterns.queries.ts';
import type { Entry, siphoningTables } from './siphoning.tables.ts';
import { sumCounts, sumQuantities } from './sums.ts';

/** Ids of a party and its affiliates, the party first. */
export type Group = readonly [string, ...string[]];

export interface MaterialSummary {
  readonly material: string;
  readonly asked: number;
  readonly refused: number;
  readonly refusedBy: readonly { readonly rule: string; readonly refused: number }[];
  readonly received: readonly Quantity[];
}

export interface Summary {
  readonly party: string;
  readonly affiliates: readonly string[];
  readonly asked: number;
  readonly refused: number;
  readonly reports: number;
  readonly materials: readonly MaterialSummary[];
  readonly patterns: readonly Pattern[];
}

type People = Pick<CommunityTables, 'party'>;

export const maySeeAllParties = (viewer: Viewer): boolean => maySee(viewer, ['community']);

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/**
 * Groups outside parties with their affiliates and doubles. If A names B as an affiliate and B names C, all three form
 * one group, whichever way round the ties were declared.
 */
function groupByAffiliation(outsiders: readonly string[], people: People): Group[] {
  const ties = new Map(outsiders.map((party) => [party, new Set<string>()]));
  const declared = new Set<string>();
  const byEntry = Map.groupBy(outsiders, (party) => countedAs(people, party));
  const doublesOf = (party: string) => (byEntry.get(party) ?? []).filter((one) => one !== party);
  for (const party of outsiders)
    for (const affiliate of [...affiliatesOf(people, party), ...doublesOf(party)].filter((one) => ties.has(one))) {
      ties.get(party)?.add(affiliate);
      ties.get(affiliate)?.add(party);
      declared.add(affiliate);
    }
  const groups: Group[] = [];
  const placed = new Set<string>();
  // A group is headed by a party that is not declared as anybody's affiliate, if there is one.
  for (const head of [...outsiders.filter((party) => !declared.has(party)), ...declared]) {
    if (placed.has(head)) continue;
    const group = new Set([head]);
    for (const party of group) for (const other of ties.get(party) ?? []) group.add(other);
    for (const party of group) placed.add(party);
    groups.push([head, ...[...group].slice(1)]);
  }
  return groups;
}

function visibleGroups(viewer: Viewer, outsiders: readonly string[], people: People): Group[] {
  if (maySeeAllParties(viewer)) return groupByAffiliation(outsiders, people);
  return outsiders.filter((party) => viewer.parties.includes(party)).map((party) => [party]);
}

export function findGroup(tables: SiphoningTables, people: People, viewer: Viewer, party: string): Group | undefined {
  const outsiders = [...tables.outsider.scan()].map(({ key }) => key);
  return visibleGroups(viewer, outsiders, people).find((group) => group.includes(party));
}

/**
 * The groups of affiliated parties that have any activity. Groups that were refused or reported come first, then the
 * most recently active.
 */
export function listActiveGroups(tables: SiphoningTables, people: People, viewer: Viewer): Group[] {
  const outsiders = new Map([...tables.outsider.scan()].map((row) => [row.key, row]));
  const groups = visibleGroups(viewer, [...outsiders.keys()], people);
  // A party's representative must not learn that members have reported the party. So reports affect neither which
  // parties are listed nor their order.
  if (!maySeeAllParties(viewer)) return groups.filter(([party]) => tables.tally.count({ party }) > 0);
  return groups
    .map((group) => {
      const rows = group.flatMap((party) => outsiders.get(party) ?? []);
      const activeAt: Instant | undefined = rows
        .flatMap((row) => row.activeAt ?? [])
        .toSorted()
        .at(-1);
      return { group, activeAt: activeAt ?? '', standsOut: rows.some((row) => row.refused + row.reports > 0) };
    })
    .filter(({ group, standsOut }) => standsOut || group.some((party) => tables.tally.count({ party }) > 0))
    .toSorted((a, b) => Number(b.standsOut) - Number(a.standsOut) || b.activeAt.localeCompare(a.activeAt))
    .map(({ group }) => group);
}

/**
 * The amounts that a party received. What came from its own affiliates is subtracted, because the group already had
 * that material.
 */
const receivedFromOutsideGroup = (group: Group, { received, fromOutsiders }: TallyRow): Quantity[] => [
  ...received,
  ...group.flatMap((giver) => fromOutsiders[giver] ?? []).map(negated),
];

const summariseMaterial = (group: Group, material: string, tallies: readonly TallyRow[]): MaterialSummary => ({
  material,
  asked: sum(tallies.map(({ asked }) => asked)),
  refused: sum(tallies.map(({ refused }) => refused)),
  refusedBy: Object.entries(sumCounts(tallies.map(({ rules }) => rules)))
    .map(([rule, refused]) => ({ rule, refused }))
    .toSorted((a, b) => b.refused - a.refused),
  received: sumQuantities(tallies.flatMap((tally) => receivedFromOutsideGroup(group, tally))),
});

/**
 * Totals the requests, refusals and handovers of a party and its affiliates. It does no access check on `group`, so get
 * that from `findGroup` or `listActiveGroups` for the same viewer.
 */
export function summariseGroup(tables: SiphoningTables, viewer: Viewer, group: Group): Summary {
  const [party, ...affiliates] = group;
  const tallies = group.flatMap((one) => [...tables.tally.scan({ party: one })]);
  const materials = [...Map.groupBy(tallies, ({ material }) => material)]
    .map(([material, alike]) => summariseMaterial(group, material, alike))
    .toSorted((a, b) => b.refused - a.refused || b.asked - a.asked);
  const isInside = maySeeAllParties(viewer);
  return {
    party,
    affiliates,
    asked: sum(materials.map(({ asked }) => asked)),
    refused: sum(materials.map(({ refused }) => refused)),
    reports: isInside ? sum(group.map((one) => tables.outsider.get(one)?.reports ?? 0)) : 0,
    materials,
    patterns: isInside ? findPatterns(tables, tallies) : [],
  };
}

/** The latest handovers are among the last so many entered, even after a pile of old slips. */
const LAST_ENTERED = 500;

/** The group's latest handovers, newest first. */
export const listLatestHandovers = ({ handover }: SiphoningTables, group: Group, limit: number) =>
  group
    .flatMap((party) => handover.list({ where: { party }, order: 'newest', limit: LAST_ENTERED }).rows)
    .map((row): Entry & { readonly material: string } => ({ ...toHandoverEntry(row), material: row.material }))
    .toSorted((a, b) => byTime(b, a))
    .slice(0, limit);

type ReportRow = Read<typeof siphoningTables.report.columns>;
export type ReportedAttempt = Omit<ReportRow, 'statement'> & { readonly statement: string | null };

interface ReportFilter {
  readonly period?: Period | undefined;
  readonly party?: string | undefined;
}

const selectReports = ({ period, party }: ReportFilter): Selection => ({
  kind: 'report',
  period,
  includes: (group) => party === undefined || group.party === party,
});

export const countVisibleReports = (tables: SiphoningTables, viewer: Viewer, filter: ReportFilter): number =>
  maySeeAllParties(viewer) ? countEntries(tables, selectReports(filter)) : 0;

/**
 * Lists members' reports of attempts, newest first. With a period, they are in the order of the days on which they
 * happened. Empty for readers outside the community.
 */
export function listReportedAttempts(
  tables: SiphoningTables,
  viewer: Viewer,
  secrets: Pick<Secrets, 'open'>,
  asked: RequestedPage & ReportFilter,
): Page<ReportedAttempt> {
  if (!maySeeAllParties(viewer)) return { rows: [] };
  const { period, party } = asked;
  const rows = period
    ? listEntries(tables, selectReports(asked), asked, (id) => tables.report.get(id))
    : tables.report.list({
        ...(party === undefined ? {} : { where: { party } }),
        order: 'newest',
        ...toPageOptions(asked),
      });
  return mapPage(rows, (row) => ({ ...row, statement: secrets.open(row.statement) ?? null }));
}
