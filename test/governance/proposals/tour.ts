// A tour of a proposal from its draft to its freeze, and of the ways in which it can end.
import { randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import { charterNow } from '../../support/requests.ts';
import { DECISION_READERS, MEMBERS } from '../../tours/sight.ts';
import type { CastTour, WatchedTown } from '../../tours/tour.ts';

export const proposals: CastTour = {
  sight: {
    EnactmentRefused: DECISION_READERS,
    ProposalDrafted: MEMBERS,
    ProposalRevised: ({ admitted }) => (admitted ? DECISION_READERS : MEMBERS),
    ProposalSubmitted: MEMBERS,
    ProposalAdmitted: DECISION_READERS,
    ProposalWithdrawn: ({ admitted }) => (admitted ? DECISION_READERS : MEMBERS),
    ProposalFrozen: DECISION_READERS,
    ProposalLapsed: DECISION_READERS,
    ProposalExpired: ({ admitted }) => (admitted ? DECISION_READERS : MEMBERS),
    ProposalEnacted: DECISION_READERS,
    ProposalNeedsRebase: DECISION_READERS,
    ProposalSuperseded: DECISION_READERS,
    ProposalRebased: DECISION_READERS,
  },
  // A proposal expires after a year, and lapses after 90 days.
  notCaused: ['ProposalLapsed', 'ProposalExpired'],

  async walk(town) {
    await town.addsMaterial('wool');
    await drafting(town);
    await revising(town);
    await rivals(town);
    // The service sleeps through the whole time for voting.
    await town.frozen('overslept', undefined, { opensAt: town.in({ hours: 1 }), closesAt: town.in({ hours: 26 }) });
    await town.sleeps({ days: 2 });
  },
};

const KEEP_WOOL = { kind: 'untouchable', id: 'wool', materials: ['wool'], parties: 'all-external' };
const adopt = (...clauses: readonly unknown[]) => ({ kind: 'adopt-protocol', protocol: 'wool-stays', clauses });
const text = (measure: object, title = 'Wool stays') => ({ title, prose: 'As told.', measure });

async function drafting({ oren, merle, meridian: party, does, refuses, refusesEach }: WatchedTown): Promise<void> {
  const weekly = { kind: 'reporting', id: 'weekly', materials: 'all', report: 'what there is', every: { days: 7 } };
  const mandates = [{ party, protocol: 'wool-stays' }];
  const closes = { attempts: 3, within: { days: 1 }, lasting: { days: 7 } };
  const shares = [
    { to: party, share: { n: 1, d: 3 } },
    { to: 'repairs', share: { n: 1, d: 2 } },
  ];
  const everyKind = [
    { kind: 'untouchable', id: 'none', materials: ['wool'], parties: [party], carriers: [party], mandates },
    { kind: 'certified-keeper', id: 'hands', materials: 'all', roles: ['keeper'], exceptions: [party] },
    { kind: 'two-person', id: 'two', materials: ['wool'], second: 'keeper' },
    { ...weekly, closes: true, exceptions: [party] },
    { kind: 'barrier-response', id: 'enough', materials: 'all', closes, hands: ['keeper'] },
    { kind: 'allocation', id: 'harvest', materials: ['wool'], days: 30, shares },
    { kind: 'dwell', id: 'moves-on', materials: ['wool'], longest: { days: 30 }, exceptions: [party] },
  ];
  await does(oren, 'POST /proposals', text(adopt(...everyKind)));
  for (const malformed of [
    { ...everyKind[0], kind: 'dwell' },
    { ...everyKind[3], every: {} },
    { kind: 'barrier-response', id: 'nothing', materials: 'all' },
    { ...everyKind[1], roles: [] },
    { ...everyKind[2], roles: ['keeper'] },
    'two-person',
    null,
  ])
    await refuses('MalformedRequest', oren, 'POST /proposals', text(adopt(malformed)));
  await refusesEach(oren, 'POST /proposals', {
    ProtocolNotInForce: text({ kind: 'repeal-protocol', protocol: 'never-was' }),
    InvalidRules: text({ kind: 'change-rules', rules: { reading: { days: 365 } } }),
    RulesUnchanged: text({ kind: 'change-rules', rules: {} }),
    SunsetTooEarly: text({ ...adopt(), until: '2001-01-01T00:00:00Z' }),
    ClauseIdTwice: text(adopt(KEEP_WOOL, KEEP_WOOL)),
    PartyNotRegistered: text(adopt({ ...KEEP_WOOL, parties: [randomUUID()] })),
  });
  await refuses('MembersOnly', merle, 'POST /proposals', text(adopt(KEEP_WOOL)));
}

async function revising(town: WatchedTown): Promise<void> {
  const { zara, oren, iva, mira, anybody, does, makes, refuses, refusesEach, readsAll } = town;
  const draft = text(adopt(KEEP_WOOL));
  const path = `/proposals/${await makes(oren, 'POST /proposals', draft)}`;
  await readsAll(oren, path);
  await does(oren, `POST ${path}/submission`);
  await refuses('NotTheProposer', zara, `POST ${path}/withdrawal`, {});
  await refuses('StewardRequired', mira, `POST ${path}/admission`);
  await refuses('OwnProposal', oren, `POST ${path}/admission`);
  await readsAll(iva, '/my-page');

  await refuses('NotTheProposer', zara, `POST ${path}/revisions`, draft);
  await refuses('TextUnchanged', oren, `POST ${path}/revisions`, draft);
  await does(oren, `POST ${path}/revisions`, { ...draft, title: 'Otherwise' });
  await refuses('TextChanged', zara, `POST ${path}/admission`);
  await does(zara, `POST ${path}/admission`, { textRevision: 2 });
  await refuses('AnotherMatter', oren, `POST ${path}/revisions`, text({ kind: 'resolution' }));
  await does(oren, `POST ${path}/revisions`, { ...draft, title: 'Once more' });
  await readsAll(oren, `${path}/revisions`, `${path}/revisions/1`, `${path}/diff?from=1&to=3`);
  await refuses('NotFound', oren, `GET ${path}/diff?from=1&to=9`);
  await refuses('NotFound', anybody, `GET ${path}/revisions/1`);

  await refuses('NoRebaseNeeded', oren, `POST ${path}/rebase`, draft);
  await refusesEach(zara, `POST ${path}/freeze`, {
    ReadingTooShort: { textRevision: 3, opensAt: '2000-01-01T00:00:00Z' },
    VotingTooShort: { textRevision: 3, closesAt: town.in({}) },
    VotingTooFar: { textRevision: 3, closesAt: town.in({ days: 500 }) },
  });
  await does(oren, `POST ${path}/withdrawal`);
}

/** Three rivals pass together. The first is enacted, the second has nothing left to do, and the third needs a new text. */
async function rivals(town: WatchedTown): Promise<void> {
  const { zara, oren, mira, anybody, does, refuses, refusesEach, readsAll, frozen } = town;
  const keep = adopt(KEEP_WOOL);
  const twoPeople = adopt({ kind: 'two-person', id: 'wool', materials: ['wool'], second: 'keeper' });
  const passing = [
    await frozen('Wool stays', keep),
    await frozen('Wool stays', keep),
    await frozen('Wool stays', twoPeople),
  ] as const;
  const unfrozen = await town.admitted('Wool stays', keep);
  const ignored = await frozen('Nobody cares');
  await refuses('WrongPhase', zara, `POST /proposals/${ignored}/freeze`, {});
  for (const proposal of passing) await town.votes(proposal);
  await readsAll(
    oren,
    '/proposals?search=woo&kind=adopt-protocol&decisionClass=ordinary&limit=1',
    `/proposals?proposer=${mira.id}&protocol=wool-stays`,
    '/my-page/calendar',
  );
  await readsAll(anybody, '/calendar', '/proposals?search=wool');
  await town.passes({ days: 2 });
  await town.expectState(passing[0], 'enacted');
  expect(await town.reads(anybody, `/proposals/${ignored}`)).toMatchObject({ outcome: 'NoQuorum' });
  await readsAll(anybody, '/proposals', '/proposals?state=enacted', '/proposals?from=2000-01-01&limit=1');
  await readsAll(oren, '/protocols?state=all');
  await refuses('InvalidDay', anybody, 'GET /proposals?from=yesterday');

  await refuses('NeedsRebase', zara, `POST /proposals/${unfrozen}/freeze`, {});
  await refusesEach(mira, `POST /proposals/${unfrozen}/rebase`, {
    AnotherMatter: text({ kind: 'resolution' }),
    CharterRevisionRequired: text(keep),
  });
  for (const proposal of [unfrozen, passing[2]])
    await does(mira, `POST /proposals/${proposal}/rebase`, {
      ...text(keep),
      writtenAgainst: await charterNow(town.url),
    });
}
