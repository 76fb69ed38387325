// Shares: what the community gives away of what comes in, to whom and for what; exactly, and whatever is tried at once.
import { beforeEach, describe, expect, test } from '@jest/globals';
import type { Clause } from '#community';
import {
  accountsView,
  yieldEntryProcess,
  previewInquiry,
  enactmentReviewProcess,
  takingSettlementProcess,
  listVisibleShares,
} from '#custody';
import { AcceptOffer, OfferCustody } from '#custody/lots/lot.commands.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalStream } from '#governance/proposal-state/proposal.ts';
import { after, instantOf, type Duration } from '#kernel';
import { readLogAsOf } from '#runtime';
import { catalogue } from '#registry.ts';
import { InMemoryTown, idOf, refusal } from '../in-memory-town.ts';

const [north, south, mo] = ['north', 'south', 'mo'].map(idOf) as [string, string, string];
const shared = (more: object = {}): Clause => ({
  kind: 'allocation',
  id: 'harvest',
  materials: ['biosilk'],
  days: 30,
  shares: [
    { to: north, share: { n: 1, d: 3 } },
    { to: south, share: { n: 1, d: 3 } },
    { to: 'repairs', share: { n: 1, d: 6 } },
  ],
  ...more,
});

let town: InMemoryTown;
beforeEach(async () => {
  town = await InMemoryTown.found();
  for (const name of ['north', 'south']) await town.party(name, 'facility');
  await town.member('mo');
});

async function passes(time: Duration = {}): Promise<void> {
  town.clock.advanceTo(after(instantOf(town.clock.now()), time));
  await town.settle(enactmentReviewProcess, yieldEntryProcess, takingSettlementProcess);
}
async function enacts(...clauses: readonly Clause[]): Promise<void> {
  await town.enact('harvests', ...clauses);
  await passes();
}
async function comesIn(...amounts: readonly string[]): Promise<string[]> {
  const lots: string[] = [];
  for (const amount of amounts) lots.push(await town.lot({ quantity: { amount, unit: 'KGM' } }));
  await passes();
  return lots;
}
const offers = async (lot: string, to: string, more: Partial<OfferCustody> = {}) => ({
  lot,
  transfer: await town.makes('kaito', OfferCustody, { lot, to, passes: 'ownership-and-custody', ...more }),
});
const agentOf = (to: string): string => (to === mo ? 'mo' : to === north ? 'north-agent' : 'south-agent');
const gives = async (lot: string | undefined, to: string, more?: Partial<OfferCustody>): Promise<void> =>
  void (await town.does(agentOf(to), AcceptOffer, await offers(lot ?? '', to, more)));
const denial = async (act: Promise<unknown>): Promise<unknown> => {
  const { name, details } = await refusal(act);
  return name === 'DeniedByProtocol'
    ? (details['clauses'] as { words: string }[]).map(({ words }) => words).join()
    : name;
};

describe('incoming material is shared out', () => {
  test('up to each party’s share, to the gram, and never to a party without a share', async () => {
    await enacts(shared());
    const [third, tooMuch, rest, more] = await comesIn('33.333', '0.001', '66.665', '0.002');
    await gives(third, north);
    expect(await denial(gives(tooMuch, north))).toBe(
      `What comes in of biosilk within 30 days goes to ${north} (1/3), ${south} (1/3) and repairs (1/6), and to nobody else (“harvests”, clause harvest). Of 100.001 KGM that came in, 33.333 have gone there.`,
    );
    expect(await denial(gives(rest, mo))).toContain('clause harvest');
    expect(await denial(gives(rest, south))).toContain('0 have gone there');
    await gives(more, south);
  });

  test('by purpose, whoever receives it', async () => {
    await enacts(shared());
    const [ten, seven, eighty] = await comesIn('10', '7', '80');
    await gives(ten, mo, { purpose: 'repairs' });
    expect(await denial(gives(seven, north, { purpose: 'repairs' }))).toContain(
      'Of 97 KGM that came in, 10 have gone there.',
    );
    expect(await denial(gives(seven, north, { purpose: 'feasts' }))).toContain('clause harvest');
    await gives(seven, north);
    expect(eighty).toBeDefined();
  });

  test('from the stock when the clause comes into force, plus what comes in during its period', async () => {
    const [old] = await comesIn('30', '60');
    await passes({ days: 90 });
    await enacts(shared());
    await gives(old, north);
    await passes({ days: 29 });
    const [next] = await comesIn('6');
    expect(await denial(gives(next, north))).toContain('Of 96 KGM that came in, 30 have gone there.');
    await passes({ days: 1 });
    expect(await denial(gives(next, north))).toContain('Of 6 KGM that came in, 0 have gone there.');
    const [two] = await comesIn('2');
    await gives(two, north);
  });

  test('from zero when a new text changes the shares, and without a reset when it does not', async () => {
    await enacts(shared());
    const [ten, five] = await comesIn('10', '5', '15');
    await gives(ten, north);
    await enacts(shared(), { kind: 'two-person', id: 'two', materials: ['pet-flakes'], second: 'keeper' });
    expect(await denial(gives(five, north))).toContain('Of 30 KGM that came in, 10 have gone there.');
    await passes({ hours: 1 });
    await enacts(shared({ shares: [{ to: north, share: { n: 1, d: 4 } }] }));
    await gives(five, north);
  });

  test('passing only custody, or material that somebody else owns, uses up no share', async () => {
    await enacts(shared());
    const [lot] = await comesIn('10');
    await gives(lot, mo, { passes: 'custody' });
    const own = await town.lot({ owner: mo, custodian: mo }, 'mo');
    const transfer = await town.makes('mo', OfferCustody, { lot: own, to: north, passes: 'ownership-and-custody' });
    await town.does('north-agent', AcceptOffer, { lot: own, transfer });
  });
});

test('the remainder of each share is shown to members and to the share’s owner', async () => {
  await enacts(shared());
  const [ten] = await comesIn('10', '90');
  await gives(ten, north);
  const protocols = [{ protocol: 'harvests', title: 'harvests', clauses: [shared()] }];
  const left = (name: string) =>
    listVisibleShares(town.tables(accountsView), protocols, town.viewer(name), instantOf(town.clock.now())).map(
      ({ to, taken, left: rest }) => [to, taken.amount, rest.amount],
    );
  expect(left('mo')).toEqual([
    [north, '10', '23.333333333'],
    [south, '0', '33.333333333'],
    ['repairs', '0', '16.666666666'],
  ]);
  expect(left('south-agent')).toEqual([[south, '0', '33.333333333']]);
});

test('a preview shows what would have exceeded a share of the stock and the intake', async () => {
  const [ten, five, twenty] = await comesIn('10', '5', '20');
  await passes({ days: 50 });
  const since = instantOf(town.clock.now());
  await gives(ten, north);
  await gives(five, north);
  await gives(twenty, mo);
  const measure = { kind: 'adopt-protocol' as const, protocol: 'harvests', clauses: [shared()] };
  const data = { proposal: idOf('draft'), proposer: mo, writtenAgainst: 1, title: 'Harvests', prose: '', measure };
  await town.tell<ProposalEvent>(proposalStream(idOf('draft')), { type: 'ProposalDrafted', data });
  const found = previewInquiry.answer(readLogAsOf(town.log, catalogue, town.log.head().position), {
    proposal: idOf('draft'),
    since,
  });
  expect(found).toMatchObject({
    judged: { offer: 3, acceptance: 3 },
    refused: { offer: 2, acceptance: 2 },
    clauses: [{ refused: 4 }],
  });
  expect(found.cases.map(({ lot }) => lot)).toEqual([five, five, twenty, twenty]);
});

test('two simultaneous acceptances on two services cannot both take the last of a share', async () => {
  await enacts(shared({ shares: [{ to: 'repairs', share: { n: 1, d: 2 } }] }));
  const lots = await comesIn('10', '10', '10');
  const replica = town.replica();
  const made = [
    await offers(lots[0] ?? '', north, { purpose: 'repairs' }),
    await offers(lots[1] ?? '', south, { purpose: 'repairs' }),
  ];
  const [at, elsewhere] = made as [(typeof made)[number], (typeof made)[number]];
  const tried = await Promise.allSettled([
    town.does('north-agent', AcceptOffer, at),
    town.does('south-agent', AcceptOffer, elsewhere, { to: replica }),
  ]);
  expect(tried.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected']);
});
