// Reports: who holds or gets what a clause is about owes one by a deadline, again and again; what does not come is on record, and may close.
import { beforeEach, describe, expect, test } from '@jest/globals';
import type { Clause } from '#community';
import {
  accountsView,
  reportDeadlineProcess,
  listDueReports,
  listFiledReports,
  enactmentReviewProcess,
} from '#custody';
import { AcceptOffer, OfferCustody } from '#custody/lots/lot.commands.ts';
import { FileReport } from '#custody/limits/report.commands.ts';
import { after, instantOf, type Duration } from '#kernel';
import { given } from '../../support/given.ts';
import { COMMUNITY, InMemoryTown, idOf, MIDSUMMER, refusal } from '../in-memory-town.ts';

const weekly = (more: object = {}): Clause => ({
  kind: 'reporting',
  id: 'weekly',
  materials: ['biosilk'],
  report: 'what became of it',
  every: { days: 7 },
  ...more,
});
const day = (days: number) => after(MIDSUMMER, { days });
const owes = (party: string, due: string, missed = false) => ({
  party,
  protocol: 'open-books',
  clause: 'weekly',
  due,
  missed,
});

let town: InMemoryTown;
let carts: string;
beforeEach(async () => {
  town = await InMemoryTown.found();
  carts = await town.party('carts', 'carrier');
  await town.member('mo');
});

async function passes(time: Duration = {}): Promise<void> {
  town.clock.advanceTo(after(instantOf(town.clock.now()), time));
  await town.settle(enactmentReviewProcess, reportDeadlineProcess);
}
const enacts = async (...clauses: readonly Clause[]): Promise<void> => {
  await town.enact('open-books', ...clauses);
  await passes();
};
async function hands(lot: string, to: string, by: string, from = 'kaito'): Promise<void> {
  await town.does(by, AcceptOffer, {
    lot,
    transfer: await town.makes(from, OfferCustody, { lot, to, passes: 'custody' }),
  });
  await passes();
}
const reports = (by = 'carts-agent', party = carts) =>
  town.does(by, FileReport, {
    party,
    protocol: 'open-books',
    clause: 'weekly',
    statement: 'All of it is in the loom.',
  });
const due = (name = 'mo') => listDueReports(town.tables(accountsView), town.viewer(name), 10);

test('a party finds its due report, however many others are due earlier', async () => {
  await enacts(weekly());
  await hands(await town.lot(), idOf('mo'), 'mo');
  await passes({ days: 1 });
  await hands(await town.lot(), carts, 'carts-agent');
  expect(listDueReports(town.tables(accountsView), town.viewer('carts-agent'), 1)).toMatchObject([{ party: carts }]);
});

describe('a party that receives a material under a reporting clause', () => {
  test('owes a report by its deadline, and the next one after it', async () => {
    await enacts(weekly());
    await hands(await town.lot(), carts, 'carts-agent');
    expect(due()).toMatchObject([owes(carts, day(7))]);
    expect([due('carts-agent').length, due('mo').length]).toEqual([1, 1]);
    await passes({ days: 5 });
    await reports();
    await passes({ days: 6 });
    expect(due()).toMatchObject([owes(carts, day(12))]);
    expect(listFiledReports(town.tables(accountsView), town.viewer('mo'), { party: carts }).rows).toMatchObject([
      { statement: 'All of it is in the loom.', late: false, at: day(5) },
    ]);
  });

  test('is recorded as overdue if it misses a report, and gets no more until it reports if the clause says so', async () => {
    await enacts(weekly({ closes: true }));
    const lot = await town.lot();
    const next = await town.lot();
    await hands(lot, carts, 'carts-agent');
    await passes({ days: 7 });
    expect(town.events('ReportMissed')).toMatchObject([
      { data: { party: carts, protocol: 'open-books', clause: 'weekly', due: day(7) } },
    ]);
    expect(due()).toMatchObject([owes(carts, day(7), true)]);
    const denied = await refusal(hands(next, carts, 'carts-agent'));
    expect(denied.details['clauses']).toMatchObject([
      { clause: 'weekly', words: expect.stringContaining('gets no more until it has reported') },
    ]);
    await reports();
    await hands(next, carts, 'carts-agent');
    expect(listFiledReports(town.tables(accountsView), town.viewer('mo'), {}).rows).toMatchObject([{ late: true }]);
  });

  test('is only recorded as overdue if the clause sets no consequence', async () => {
    await enacts(weekly());
    await hands(await town.lot(), carts, 'carts-agent');
    await passes({ days: 7 });
    await hands(await town.lot(), carts, 'carts-agent');
  });

  test('must report material it passed on during the period, but not if it has held none since its last report', async () => {
    await enacts(weekly());
    const lot = await town.lot();
    await hands(lot, carts, 'carts-agent');
    await reports();
    await hands(lot, COMMUNITY, 'kaito', 'carts-agent');
    await passes({ days: 6 });
    await hands(lot, carts, 'carts-agent');
    await hands(lot, COMMUNITY, 'kaito', 'carts-agent');
    await passes({ days: 1 });
    expect(due()).toMatchObject([owes(carts, day(7), true)]);
    await reports();
    await passes({ days: 7 });
    expect(due()).toEqual([]);
    expect((await refusal(reports())).name).toBe('NothingToReport');
  });
});

test('anybody holding the material when the clause comes into force must report, except the community and excepted parties', async () => {
  const mo = idOf('mo');
  const works = await town.party('works', 'facility');
  for (const custodian of [COMMUNITY, mo, carts, carts, works]) await town.lot({ custodian });
  await town.lot({ custodian: works, material: 'pet-flakes' });
  await enacts(weekly({ exceptions: [works] }));
  expect(
    due()
      .map(({ party }) => party)
      .toSorted(),
  ).toEqual([mo, carts].toSorted());
  await enacts(weekly({ every: { days: 3 } }));
  expect(
    due()
      .map(({ party, due: by }) => [party, by])
      .toSorted(),
  ).toEqual([mo, carts, works].map((party) => [party, day(3)]).toSorted());
  await enacts();
  await passes({ days: 3 });
  expect([due(), town.events('ReportMissed')]).toEqual([[], []]);
});

test('a new text with the identical clause does not forgive a missed report, but a different clause starts afresh', async () => {
  const closing = weekly({ closes: true });
  await enacts(closing);
  const lot = await town.lot();
  const next = await town.lot();
  await hands(lot, carts, 'carts-agent');
  await passes({ days: 7 });
  await enacts(closing, { kind: 'two-person', id: 'two', materials: ['pet-flakes'], second: 'keeper' });
  expect(due()).toMatchObject([owes(carts, day(7), true)]);
  expect((await refusal(hands(next, carts, 'carts-agent'))).name).toBe('DeniedByProtocol');
  given(reportDeadlineProcess, ...town.events()).thenOwed();
  await enacts(weekly({ closes: true, every: { days: 3 } }));
  expect(due()).toMatchObject([owes(carts, day(10))]);
  await hands(next, carts, 'carts-agent');
});

test('a clause with a shorter reporting interval counts from when it comes into force', async () => {
  await enacts(weekly({ closes: true }));
  await hands(await town.lot(), carts, 'carts-agent');
  await passes({ days: 5 });
  await enacts(weekly({ closes: true, every: { days: 3 } }));
  expect(due()).toMatchObject([owes(carts, day(8))]);
  await passes({ days: 2 });
  expect(town.events('ReportMissed')).toEqual([]);
  await passes({ days: 1 });
  expect(due()).toMatchObject([owes(carts, day(8), true)]);
});

test('nobody can report for another party', async () => {
  await enacts(weekly());
  await hands(await town.lot(), carts, 'carts-agent');
  expect((await refusal(reports('mo'))).name).toBe('NotTheParty');
  expect((await refusal(reports('mo', idOf('mo')))).name).toBe('NothingToReport');
});
