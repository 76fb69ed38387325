// Random histories of refusals and reports, around midnights and clock changes, against a plain count of the same events.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { FOUNDING_RULES, PUBLIC } from '#community';
import {
  countBlockedOffers,
  countDeniedOffers,
  countRefusalsByRule,
  countRefusedRequests,
  countSabotageReports,
  countSiphonAttempts,
  countVisibleSabotageReports,
  defenceLogView,
  listDeniedOffers,
  listRefusedRequests,
  listSabotageReports,
  type RefusalCount,
} from '#defence/defence-log';
import { countReportedAttempts, countVisibleReports, listReportedAttempts, siphoningView } from '#defence/siphoning';
import { addDays, divideIntoSteps, FIRST_DAY, instantOf, LAST_DAY, msOf, SimulatedClock, STEPS } from '#kernel';
import type { Period, Viewer } from '#kernel';
import { catalogue } from '#registry.ts';
import type { Page } from '#runtime';
import { append } from '../../support/log-of.ts';
import { MemoryLog } from '../../support/memory-log.ts';
import { SEED } from '../../support/seed.ts';
import { onDisk, type ViewOnDisk } from '../defence-log/view-files.ts';

/** Its clocks change at midnight, so one day has no 00:00 and another has 23:30 twice. */
const ZONE = 'America/Santiago';
const HALF_HOUR = 1_800_000;
/** The two clock changes, and midnights that end a week, a month and a year. */
const EDGES = ['2025-04-06T03', '2025-06-01T04', '2025-06-02T04', '2025-09-07T04', '2026-01-01T03'].map((hour) =>
  msOf(`${hour}:00:00.000Z`),
);
const OUTSIDERS = ['meridian', 'aurelia'];
const PARTIES = [...OUTSIDERS, 'works', 'zara'];
const MATERIALS = ['silk', 'glass'];
const RULES = ['stays', 'shared', 'barrier'];

const member: Viewer = { ...PUBLIC, linked: true, member: true, roles: ['member'] };
const agentOf = (party: string): Viewer => ({ ...PUBLIC, linked: true, parties: [party] });
const secrets = { open: (text: string) => text };
const localDay = new Intl.DateTimeFormat('sv', { timeZone: ZONE });

const anyTime = fc.oneof(
  fc
    .tuple(fc.constantFrom(...EDGES), fc.integer({ min: -4, max: 4 }), fc.constantFrom(0, -1))
    .map(([edge, halves, ms]) => edge + halves * HALF_HOUR + ms),
  fc
    .noBias(fc.integer({ min: 0, max: 400 * 48 }))
    .map((halves) => msOf('2025-01-01T12:00:00.000Z') + halves * HALF_HOUR),
);
const anyAct = fc.record({
  kind: fc.constantFrom('attempt', 'attempt', 'offer', 'sabotage', 'report', 'withdrawal'),
  time: anyTime,
  /** A report gives this time, if it has passed. */
  told: anyTime,
  party: fc.constantFrom(...PARTIES),
  material: fc.constantFrom(...MATERIALS),
  rules: fc.subarray(RULES, { minLength: 1 }),
});
type Act = typeof anyAct extends fc.Arbitrary<infer A> ? A : never;
type Entry = Act & { readonly id: string; readonly day: string; readonly position: number; withdrawnAt?: number };

const entries: Entry[] = [];
let defence: ViewOnDisk<typeof defenceLogView.tables>;
let siphoning: ViewOnDisk<typeof siphoningView.tables>;
let head: number;

function eventOf({ kind, time, told, party, material, rules }: Act, id: string) {
  const refusal = {
    attempt: id,
    lot: `lot of ${material}`,
    material,
    quantity: { amount: '1', unit: 'KGM' },
    // Two clauses of one protocol are still one refusal under it.
    clauses: rules.flatMap((protocol) =>
      protocol === 'barrier' ? [] : ['a', 'b'].map((clause) => ({ protocol, clause, words: '' })),
    ),
    ...(rules.includes('barrier') && { barriers: [{ barrier: 'barrier', words: '' }] }),
    charterRevision: 1,
    actor: 'somebody',
  };
  const report = { reporter: 'zara', statement: 'Seen.', ...(told < time && { occurredAt: instantOf(told) }) };
  if (kind === 'attempt')
    return { type: 'SiphonAttempted', data: { ...refusal, kind: 'automatic', act: 'request', party } };
  if (kind === 'offer')
    return { type: 'OfferDenied', data: { ...refusal, from: 'town', intendedReceiver: party, passes: 'custody' } };
  if (kind === 'report') return { type: 'AttemptReported', data: { ...report, report: id, channel: 'gate', party } };
  const site = party === 'works' ? { facility: party } : { place: 'yard', location: 'Yard' };
  return { type: 'SabotageReported', data: { ...report, ...site, sabotage: id, evidence: [], needed: 2 } };
}

beforeAll(async () => {
  const clock = new SimulatedClock('2024-12-01T00:00:00.000Z');
  const log = new MemoryLog({ clock });
  const founding = { community: 'town', name: 'Town', timeZone: ZONE, rules: FOUNDING_RULES };
  await append(log, 'charter', { type: 'CommunityFounded', data: founding });
  for (const party of [...OUTSIDERS, 'works']) {
    const data = { party, name: party, kind: party === 'works' ? 'facility' : 'external' };
    await append(log, party, { type: 'PartyRegistered', data });
  }
  const acts = (await fc.sample(anyAct, { seed: SEED, numRuns: 600 })).toSorted((a, b) => a.time - b.time);
  // The earliest time that a report may give.
  acts.push({ ...(acts.at(-1) as Act), kind: 'report', told: msOf('0000-01-01T00:00:00.000Z') });
  for (const [n, act] of acts.entries()) {
    clock.advanceTo(instantOf(act.time));
    if (act.kind === 'withdrawal') {
      const report = entries.findLast((one) => one.kind === 'report' && one.party === act.party);
      if (report && !report.withdrawnAt && act.material === 'silk')
        report.withdrawnAt = await append(log, report.id, {
          type: 'AttemptReportWithdrawn',
          data: { report: report.id },
        });
      continue;
    }
    const id = `entry-${n}`;
    const happened = act.kind === 'report' || act.kind === 'sabotage' ? Math.min(act.time, act.told) : act.time;
    const day = happened < 0 ? FIRST_DAY : localDay.format(happened);
    entries.push({ ...act, id, day, position: await append(log, id, eventOf(act, id)) });
  }
  head = log.head().position;
  [defence, siphoning] = [onDisk(defenceLogView, log, catalogue), onDisk(siphoningView, log, catalogue)];
});
afterAll(() => {
  for (const view of [defence, siphoning]) view.remove();
});

const anyDay = fc.oneof(
  anyTime.map((time) => localDay.format(time)),
  fc.integer({ min: -40, max: 440 }).map((days) => addDays('2025-01-01', days)),
);
const anyPeriod = fc.tuple(anyDay, anyDay).map(([a, b]): Period => (a < b ? { from: a, to: b } : { from: b, to: a }));
const anyOpenPeriod = fc.oneof(
  { arbitrary: anyPeriod, weight: 8 },
  { arbitrary: anyDay.map((from) => ({ from, to: LAST_DAY })), weight: 1 },
  { arbitrary: anyDay.map((to) => ({ from: FIRST_DAY, to })), weight: 1 },
);
/** How much of the log is known, in per cent. */
const anyShare = fc.oneof(fc.constant(100), fc.integer({ min: 1, max: 100 }));
const positionAt = (share: number): number => Math.ceil((head * share) / 100);
const maybe = <T>(...values: T[]) => fc.constantFrom(undefined, undefined, ...values);
const RUNS = { seed: SEED, numRuns: 40 };

/** The entries that were known at a position, in the order of a list. */
const expected = (kind: Act['kind'], { from, to }: Period, asOf: number): Entry[] =>
  entries
    .filter((one) => one.kind === kind && one.position <= asOf && (one.withdrawnAt ?? Infinity) > asOf)
    .filter(({ day }) => from <= day && day <= to)
    .toSorted((a, b) => b.day.localeCompare(a.day) || b.position - a.position);

const idsOf = (found: readonly Entry[]): string[] => found.map(({ id }) => id);
const isOutside = ({ party }: { readonly party: string }): boolean => OUTSIDERS.includes(party);

function readAll(read: (page: { after: string | undefined; limit: number }) => Page<{ key: string }>, limit: number) {
  const keys: string[] = [];
  for (let page = read({ after: undefined, limit }); ; page = read({ after: page.next, limit })) {
    keys.push(...page.rows.map(({ key }) => key));
    if (page.next === undefined) return keys;
    expect(page.rows).toHaveLength(limit);
  }
}

/** One line for each refusal, so that counts can be compared with entries. */
const spellOut = (counts: readonly (Omit<RefusalCount, 'count'> & { readonly count?: number })[]): string[] =>
  counts
    .flatMap(({ party, material, rules, count = 1 }) => Array<string>(count).fill([party, material, ...rules].join()))
    .toSorted();

describe('in any period, as of any moment', () => {
  test('every step counts what happened on its days, so the steps add up to the period', async () => {
    await fc.assert(
      fc.property(anyPeriod, fc.constantFrom(...STEPS), anyShare, (period, step, share) => {
        const asOf = positionAt(share);
        for (const steps of [[period], divideIntoSteps(period, step)]) {
          const tables = defence.tables(asOf);
          const each = (kind: Act['kind']) => steps.map((one) => expected(kind, one, asOf));
          expect(countSiphonAttempts(tables, steps).map(spellOut)).toEqual(
            each('attempt').map((all) => spellOut(all.filter(isOutside))),
          );
          expect(countBlockedOffers(tables, steps).map(spellOut)).toEqual(
            each('offer').map((all) => spellOut(all.map((one) => (isOutside(one) ? one : { ...one, party: '' })))),
          );
          expect(countSabotageReports(tables, steps)).toEqual(each('sabotage').map(({ length }) => length));
          expect(countReportedAttempts(siphoning.tables(asOf), steps)).toEqual(
            each('report').map(({ length }) => length),
          );
        }
      }),
      RUNS,
    );
  });

  test('refusals are listed and counted alike under any filters, and a party sees only its own requests', async () => {
    const anyFilter = fc.record({
      period: anyOpenPeriod,
      protocol: maybe(...RULES),
      party: maybe(...PARTIES),
      material: maybe(...MATERIALS),
      outsiders: maybe(true as const),
    });
    await fc.assert(
      fc.property(anyFilter, anyShare, fc.integer({ min: 1, max: 30 }), (filter, share, limit) => {
        const { period, protocol, party, material, outsiders } = filter;
        const tables = defence.tables(positionAt(share));
        const matching = (kind: Act['kind']) =>
          expected(kind, period, positionAt(share))
            .filter((one) => one.party === (party ?? one.party) && one.material === (material ?? one.material))
            .filter((one) => (!protocol || one.rules.includes(protocol)) && (!outsiders || isOutside(one)));
        for (const [viewer, attempts, offers] of [
          [member, matching('attempt'), matching('offer')],
          [agentOf('meridian'), matching('attempt').filter((one) => one.party === 'meridian'), []],
        ] as const) {
          const asked = (page: object) => ({ ...filter, ...page });
          expect(readAll((page) => listRefusedRequests(tables, viewer, asked(page)), limit)).toEqual(idsOf(attempts));
          expect(countRefusedRequests(tables, viewer, filter)).toBe(attempts.length);
          expect(readAll((page) => listDeniedOffers(tables, viewer, asked(page)), limit)).toEqual(idsOf(offers));
          expect(countDeniedOffers(tables, viewer, filter)).toBe(offers.length);
        }
        expect(
          readAll((page) => listRefusedRequests(tables, member, { ...filter, ...page, lot: 'lot of silk' }), limit),
        ).toEqual(idsOf(matching('attempt').filter((one) => one.material === 'silk')));
      }),
      RUNS,
    );
  });

  test('reports are listed and counted alike, and a facility sees only the sabotage that is about it', async () => {
    await fc.assert(
      fc.property(anyOpenPeriod, anyShare, fc.integer({ min: 1, max: 30 }), (period, share, limit) => {
        const asOf = positionAt(share);
        const tables = defence.tables(asOf);
        const reported = siphoning.tables(asOf);
        const all = expected('sabotage', period, asOf);
        for (const [viewer, sabotage, reports] of [
          [member, all, expected('report', period, asOf)],
          [agentOf('works'), all.filter(({ party }) => party === 'works'), []],
          [agentOf('meridian'), [], []],
        ] as const) {
          expect(readAll((page) => listSabotageReports(tables, viewer, secrets, { period, ...page }), limit)).toEqual(
            idsOf(sabotage),
          );
          expect(countVisibleSabotageReports(tables, viewer, { period })).toBe(sabotage.length);
          expect(
            readAll((page) => listReportedAttempts(reported, viewer, secrets, { period, ...page }), limit),
          ).toEqual(idsOf(reports));
          expect(countVisibleReports(reported, viewer, { period })).toBe(reports.length);
        }
      }),
      RUNS,
    );
  });
});

test('a rule’s refusals of all time are those of outside parties', () => {
  const attempts = expected('attempt', { from: FIRST_DAY, to: LAST_DAY }, head).filter(isOutside);
  expect(countRefusalsByRule(defence.tables())).toEqual(
    new Map(RULES.map((rule) => [rule, attempts.filter(({ rules }) => rules.includes(rule)).length])),
  );
});

test.each(['7', '2025-02-30.7', '2025-13-01.7', '2025-06-01.0'])('a made-up cursor such as %s is refused', (text) => {
  const after = Buffer.from(text).toString('base64url');
  expect(() => listRefusedRequests(defence.tables(), member, { material: 'silk', after })).toThrow(
    expect.objectContaining({ name: 'InvalidCursor' }),
  );
});
