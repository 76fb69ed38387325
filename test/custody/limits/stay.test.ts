// How long a material may stay with somebody: what falls due, what is on record, and what it closes.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { CHARTER_STREAM, type CharterEvent, type Clause } from '#community';
import {
  stayDeadlineProcess,
  materialCustodyView,
  overdueNotingProcess,
  listOverdueLots,
  previewInquiry,
  enactmentReviewProcess,
} from '#custody';
import { MergeLots, SplitLot } from '#custody/heaps/heaps.commands.ts';
import { AcceptOffer, OfferCustody } from '#custody/lots/lot.commands.ts';
import { RequestMaterial } from '#custody/lots/request.commands.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalStream } from '#governance/proposal-state/proposal.ts';
import { after, instantOf, type Duration } from '#kernel';
import { readLogAsOf } from '#runtime';
import { catalogue } from '#registry.ts';
import { given } from '../../support/given.ts';
import { COMMUNITY, InMemoryTown, idOf, MIDSUMMER, refusal } from '../in-memory-town.ts';

const moving = (more: object = {}): Clause => ({
  kind: 'dwell',
  id: 'moves-on',
  materials: ['biosilk'],
  longest: { days: 10 },
  ...more,
});
const in_ = (time: Duration) => after(MIDSUMMER, time);

let town: InMemoryTown;
let carts: string;
let mo: string;
beforeEach(async () => {
  town = await InMemoryTown.found();
  carts = await town.party('carts', 'carrier');
  mo = await town.member('mo');
});

async function passes(time: Duration): Promise<void> {
  town.clock.advanceTo(after(instantOf(town.clock.now()), time));
  await town.settle(enactmentReviewProcess, stayDeadlineProcess, overdueNotingProcess);
}
const enacts = async (...clauses: readonly Clause[]): Promise<void> => {
  await town.enact('on-the-move', ...clauses);
  await passes({});
};
const hands = async (lot: string, to: string, by: string, from = 'kaito'): Promise<void> =>
  void (await town.does(by, AcceptOffer, {
    lot,
    transfer: await town.makes(from, OfferCustody, { lot, to, passes: 'custody' }),
  }));
const judged = () => town.events('StayJudged').map(({ data }) => data);
const overdue = (name = 'kaito') =>
  listOverdueLots(town.tables(materialCustodyView), town.viewer(name), 10).map(({ key }) => key);

describe('a lot held until a clause’s time limit', () => {
  test('becomes overdue at that instant, is recorded with the clause, and is listed as overdue', async () => {
    await enacts(moving());
    const lot = await town.lot();
    await hands(lot, carts, 'carts-agent');
    town.clock.advanceTo(in_({ days: 9, hours: 23 }));
    await passes({ minutes: 59 });
    expect([judged(), overdue()]).toEqual([[], []]);
    await passes({ minutes: 1 });
    expect(judged()).toEqual([
      {
        lot,
        material: 'biosilk',
        custodian: carts,
        owner: COMMUNITY,
        since: MIDSUMMER,
        clauses: [
          {
            protocol: 'on-the-move',
            clause: 'moves-on',
            words: 'Nobody holds biosilk for longer than 10 days (“on-the-move”, clause moves-on).',
          },
        ],
      },
    ]);
    expect([overdue(), overdue('carts-agent'), overdue('mo')]).toEqual([[lot], [lot], [lot]]);
  });

  test('blocks its holder from getting more of the material until it is handed over, without affecting others', async () => {
    await enacts(moving());
    const lot = await town.lot();
    const next = await town.lot();
    await hands(lot, carts, 'carts-agent');
    await passes({ days: 10 });
    const denied = await refusal(town.makes('kaito', OfferCustody, { lot: next, to: carts, passes: 'custody' }));
    expect(denied.details['clauses']).toMatchObject([
      { clause: 'moves-on', words: expect.stringContaining('gets no more until that is handed over') },
    ]);
    expect(
      (await refusal(town.does('carts-agent', RequestMaterial, { party: carts, lot: next, purpose: 'More' }))).name,
    ).toBe('DeniedByProtocol');
    expect((await refusal(town.lot({ custodian: carts }))).name).toBe('DeniedByProtocol');
    expect(town.events('SiphonAttempted')).toEqual([]);
    await hands(next, mo, 'mo');
    await hands(lot, COMMUNITY, 'kaito', 'carts-agent');
    await passes({});
    expect(overdue()).not.toContain(lot);
    await hands(lot, carts, 'carts-agent');
  });

  test('blocks its holder from getting more of the material until the last overdue lot is handed over', async () => {
    await enacts(moving());
    const lot = await town.lot();
    const other = await town.lot();
    const next = await town.lot();
    for (const one of [lot, other]) await hands(one, carts, 'carts-agent');
    await passes({ days: 10 });
    for (const one of [lot, other]) {
      expect((await refusal(town.makes('kaito', OfferCustody, { lot: next, to: carts, passes: 'custody' }))).name).toBe(
        'DeniedByProtocol',
      );
      await hands(one, COMMUNITY, 'kaito', 'carts-agent');
      await passes({});
    }
    await hands(next, carts, 'carts-agent');
  });

  test('keeps the holder blocked through a merge and a split, even before the new lots are checked', async () => {
    await enacts(moving());
    const old = await town.lot({ custodian: carts });
    await passes({ days: 6 });
    const heap = await town.lot({ custodian: carts });
    await passes({ days: 4 });
    const takeMore = () => town.settle(overdueNotingProcess).then(() => town.lot({ custodian: carts }));

    await town.does('carts-agent', MergeLots, { lot: heap, lots: [old] });
    expect((await refusal(takeMore())).name).toBe('DeniedByProtocol');
    const part = await town.makes('carts-agent', SplitLot, { lot: heap, parts: [{ amount: '24', unit: 'KGM' }] });
    await hands(heap, COMMUNITY, 'kaito', 'carts-agent');
    expect((await refusal(takeMore())).name).toBe('DeniedByProtocol');
    await hands(part, COMMUNITY, 'kaito', 'carts-agent');
    await takeMore();
  });

  test('is listed for its holder, however many other lots are overdue before it', async () => {
    await enacts(moving());
    for (let n = 0; n < 6; n += 1) await town.lot();
    const lot = await town.lot();
    await passes({ days: 1 });
    await hands(lot, carts, 'carts-agent');
    await passes({ days: 10 });
    const found = (name: string, ...custodians: readonly string[][]) =>
      listOverdueLots(town.tables(materialCustodyView), town.viewer(name), 1, ...custodians).map(({ key }) => key);
    expect([found('carts-agent'), found('kaito', [carts])]).toEqual([[lot], [lot]]);
  });

  test('is only recorded, with no block, if the community itself holds it', async () => {
    await enacts(moving());
    const lot = await town.lot();
    await passes({ days: 10 });
    expect(overdue()).toEqual([lot]);
    await town.lot();
  });

  test('may stay with a holder that the clause excepts', async () => {
    await enacts(moving({ exceptions: [carts] }));
    const lot = await town.lot();
    await hands(lot, carts, 'carts-agent');
    await passes({ days: 30 });
    expect(judged()).toEqual([]);
  });
});

describe('a new text', () => {
  test('gives existing lots the full time limit, but does not restart it for an unchanged clause', async () => {
    const lot = await town.lot();
    await passes({ days: 50 });
    await enacts(moving());
    await passes({ days: 6 });
    await enacts(moving(), { kind: 'two-person', id: 'two', materials: 'all', second: 'keeper' });
    await passes({ days: 4 });
    expect(overdue()).toEqual([lot]);
  });

  test('with a shorter limit is checked when that limit ends, and one with a longer limit lets the lot stay', async () => {
    const lot = await town.lot();
    await enacts(moving());
    await enacts(moving({ longest: { days: 2 } }));
    await enacts(moving({ longest: { days: 20 } }));
    await passes({ days: 10 });
    expect(overdue()).toEqual([]);
    await passes({ days: 10 });
    expect(overdue()).toEqual([lot]);
  });

  test('reassesses lots that were already overdue', async () => {
    await enacts(moving());
    const lot = await town.lot();
    const next = await town.lot();
    await hands(lot, carts, 'carts-agent');
    await passes({ days: 10 });
    expect(overdue()).toEqual([lot, next]);
    await enacts(moving({ longest: { days: 20 } }));
    expect(overdue()).toEqual([]);
    await hands(next, carts, 'carts-agent');
    await passes({ days: 20 });
    expect(overdue()).toEqual([lot, next]);
    given(stayDeadlineProcess, ...town.events()).thenOwed();
  });

  test('that drops the limit lets the lot stay', async () => {
    await enacts(moving());
    const lot = await town.lot();
    await enacts();
    await passes({ days: 10 });
    expect(judged()).toMatchObject([{ lot, clauses: [] }]);
    expect(overdue()).toEqual([]);
  });
});

test('no lot becomes overdue while a guardian has suspended the clause, only afterwards', async () => {
  await enacts(moving());
  const lot = await town.lot();
  await passes({ days: 9 });
  const until = in_({ days: 12 });
  await town.tell<CharterEvent>(CHARTER_STREAM, {
    type: 'ClauseSuspended',
    data: {
      protocol: 'on-the-move',
      clause: 'moves-on',
      charterRevision: 2,
      ground: 'cannot-be-carried-out',
      by: idOf('goro'),
      until,
    },
  });
  await passes({ days: 1 });
  expect(judged()).toMatchObject([{ lot, clauses: [], leaveBy: until }]);
  await passes({ days: 2 });
  expect(overdue()).toEqual([lot]);
});

test('a preview shows which lots would have stayed too long, whether or not they have since left', async () => {
  const kept = await town.lot();
  const passed = await town.lot();
  const quick = await town.lot();
  await hands(quick, mo, 'mo');
  await passes({ days: 11 });
  await hands(passed, mo, 'mo');
  const measure = { kind: 'adopt-protocol' as const, protocol: 'on-the-move', clauses: [moving()] };
  const data = { proposal: idOf('draft'), proposer: mo, writtenAgainst: 1, title: 'On the move', prose: '', measure };
  await town.tell<ProposalEvent>(proposalStream(idOf('draft')), { type: 'ProposalDrafted', data });
  const found = previewInquiry.answer(readLogAsOf(town.log, catalogue, town.log.head().position), {
    proposal: idOf('draft'),
    since: MIDSUMMER,
    until: in_({ days: 11 }),
  });
  expect(found).toMatchObject({ judged: { stay: 5 }, refused: { stay: 3 } });
  expect(found.cases.map(({ act, lot, parties }) => [act, lot, parties])).toEqual([
    ['stay', passed, [COMMUNITY]],
    ['stay', kept, [COMMUNITY]],
    ['stay', quick, [mo]],
  ]);
});
