// A tour of sessions, of decisions in an emergency, and of barriers.
import { randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import { DECISION_READERS, EVERYBODY, MEMBERS } from '../../tours/sight.ts';
import type { CastTour, WatchedTown } from '../../tours/tour.ts';

export const sessions: CastTour = {
  sight: {
    BarrierRaised: EVERYBODY,
    BarrierLifted: EVERYBODY,
    BarrierRestored: EVERYBODY,
    RallyMandated: DECISION_READERS,
    EmergencyRatified: EVERYBODY,
    EmergencyAnnulled: EVERYBODY,
    MeasureRefused: DECISION_READERS,
    SessionConvened: DECISION_READERS,
    AgendaRevised: DECISION_READERS,
    SessionCalledOff: DECISION_READERS,
    SessionOpened: DECISION_READERS,
    ItemNoted: DECISION_READERS,
    SessionClosed: DECISION_READERS,
    CheckedIn: MEMBERS,
    CheckedOut: MEMBERS,
    ProposalReturned: DECISION_READERS,
    BarrierEnded: EVERYBODY,
    ProposalDisputable: DECISION_READERS,
  },

  async walk(town) {
    await town.addsMaterial('linen');
    await calledOff(town);
    await barriers(town);
    await emergency(town);
    await guardiansBarrier(town);
  },
};

const SPRING = { title: 'Spring', place: 'Main hall', items: [{ words: 'Who brings soup?' }] };
const text = (measure: object) => ({ title: 'Yes', prose: 'Yes.', measure });
const raiseBarrier = (town: WatchedTown) => ({
  kind: 'raise-barrier',
  scope: { materials: ['linen'], parties: 'all-external' },
  reasons: 'The gate is blocked.',
  until: town.in({ days: 7 }),
});

async function calledOff({ zara, iva, mira, does, makes, refuses, refusesEach }: WatchedTown): Promise<void> {
  await refuses('MayNotConvene', mira, 'POST /sessions', SPRING);
  await refusesEach(zara, 'POST /sessions', {
    NoticeTooShort: { ...SPRING, beginsAt: '2001-01-01T00:00:00Z' },
    InvalidSessionTime: { ...SPRING, endsAt: '2001-01-01T00:00:00Z' },
    NoSuchProposal: { ...SPRING, proposals: [randomUUID()] },
    NothingToDecide: { ...SPRING, kind: 'emergency' },
  });
  const path = `/sessions/${await makes(zara, 'POST /sessions', SPRING)}`;
  const agenda = { items: [{ words: 'Soup, and who brings it' }] };
  await does(zara, `PUT ${path}/agenda`, agenda);
  await refuses('AgendaUnchanged', zara, `PUT ${path}/agenda`, agenda);
  await does(zara, `POST ${path}/cancellation`, { reason: 'It rains.' });
  await refuses('NoSuchSession', zara, `POST ${path}/opening`);
  await refuses('NotFound', iva, `GET ${path}/minutes`);
}

/** One is lifted, and one ends by itself. */
async function barriers(town: WatchedTown): Promise<void> {
  const { oren, anybody, refuses, readsAll, approves } = town;
  const [barrier] = await approves(raiseBarrier(town), { ...raiseBarrier(town), transit: 'finish' });
  expect(await town.reads(anybody, `/barriers/${barrier}`)).toMatchObject({ state: 'raised' });
  await readsAll(anybody, '/barriers?state=raised', '/barriers');
  await refuses('BarrierNotRaised', oren, 'POST /proposals', text({ kind: 'lift-barrier', barrier: randomUUID() }));
  await approves({ kind: 'lift-barrier', barrier });
  await town.passes({ days: 7 });
}

/** Too few are present for the first vote. One decision is annulled. The other runs out before two votes ratify it. */
async function emergency(town: WatchedTown): Promise<void> {
  const { zara, oren, iva, mira, chio, arno, anybody, voters, does, makes, refuses, readsAll, approves } = town;
  const [barrier] = await approves(raiseBarrier(town));
  const lifting = await town.admitted('At once', { kind: 'lift-barrier', barrier });
  const rally = await town.drafted('To the gate', {
    kind: 'mandate-rally',
    purpose: 'Soup',
    place: 'The gate',
    until: town.in({ days: 9 }),
  });
  const convening = { ...SPRING, kind: 'emergency', proposals: [lifting, rally] };
  await refuses('NothingToRatify', oren, 'POST /proposals', text({ kind: 'ratify-emergency', decision: rally }));
  await does(mira, `POST /proposals/${rally}/submission`);
  await refuses('WrongPhase', zara, 'POST /sessions', convening);
  await does(zara, `POST /proposals/${rally}/admission`);

  const path = `/sessions/${await makes(zara, 'POST /sessions', convening)}`;
  await refuses('SessionNotOpen', zara, `POST ${path}/votes`, { proposal: rally });
  await does(zara, `POST ${path}/opening`);
  await refuses('SessionIsOpen', zara, `POST ${path}/opening`);
  await does(zara, `POST ${path}/votes`, { proposal: lifting });
  await town.passes({});
  for (const one of voters) await does(one, `PUT ${path}/presence`);
  await refuses('PresentAlready', iva, `PUT ${path}/presence`);
  await refuses('NotPresent', chio, `DELETE ${path}/presence`);
  for (const proposal of [lifting, rally]) {
    await does(zara, `POST ${path}/votes`, { proposal });
    await town.expectState(proposal, 'voting');
    await town.votes(proposal);
  }
  await does(iva, `DELETE ${path}/presence`);
  await does(zara, `POST ${path}/notes`, { item: 3, note: 'Oren brings it.' });
  await refuses('NoSuchItem', zara, `POST ${path}/notes`, { item: 4, note: 'Nobody does.' });
  await does(zara, `POST ${path}/close`);
  await town.passes({ minutes: 1 });
  await town.expectState(rally, 'enacted');
  await readsAll(iva, path, `${path}/agenda`, `${path}/minutes`, `${path}/calendar`);
  await readsAll(anybody, '/sessions', '/sessions?state=closed&kind=emergency&limit=1', `${path}/minutes`);
  await readsAll(anybody, '/rallies', '/calendar', '/emergency-decisions?ratified=false');

  const claim = {
    irregularity: 'procedure',
    affected: 6,
    remedy: 'annul',
    reasons: town.personal('Old Tessaly was never told.'),
  };
  const dispute = await makes(chio, `POST /proposals/${rally}/disputes`, claim);
  await town.passes({});
  await does(arno, `POST /proposals/${rally}/disputes/${dispute}/opinions`, {
    finding: 'upheld',
    reasons: 'Nobody was.',
  });
  await town.passes({ hours: 1 });
  const ratify = { kind: 'ratify-emergency', decision: lifting };
  await approves(ratify, ratify);
}

async function guardiansBarrier(town: WatchedTown): Promise<void> {
  const { iva, mira, goro, makes, refuses, readsAll } = town;
  const order = {
    title: 'The gate',
    scope: { materials: ['linen'], parties: [await town.party('external', 'Gatecrashers')] },
    reasons: 'They are at the gate.',
    until: town.in({ days: 1 }),
  };
  await refuses('GuardianRequired', mira, 'POST /barriers', order);
  await readsAll(iva, `/barriers/${await makes(goro, 'POST /barriers', order)}`);
  await refuses('AwaitsRatification', goro, 'POST /barriers', order);
}
