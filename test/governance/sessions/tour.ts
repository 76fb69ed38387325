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
    SessionMoved: DECISION_READERS,
    RepeatingStopped: DECISION_READERS,
    AgreementRecorded: DECISION_READERS,
    AgreementCorrected: DECISION_READERS,
    AgreementStruck: DECISION_READERS,
    AgreementTicked: DECISION_READERS,
    PastSessionEntered: DECISION_READERS,
    MinutesApproved: DECISION_READERS,
    SecretaryNamed: DECISION_READERS,
    SessionTitleCorrected: DECISION_READERS,
    MinutesBegunAfterwards: DECISION_READERS,
    AttendanceCorrected: MEMBERS,
    MinutesObjectedTo: MEMBERS,
    MinutesObjectionWithdrawn: MEMBERS,
    ApologySent: MEMBERS,
    ApologyWithdrawn: MEMBERS,
    PresenceConfirmed: MEMBERS,
    CheckedIn: MEMBERS,
    CheckedOut: MEMBERS,
    ProposalReturned: DECISION_READERS,
    BarrierEnded: EVERYBODY,
    ProposalDisputable: DECISION_READERS,
  },

  async walk(town) {
    await town.addsMaterial('linen');
    await calledOff(town);
    await weekly(town);
    await neverOpened(town);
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

/** A repeating session is moved and held, and approves a past one. */
async function weekly(town: WatchedTown): Promise<void> {
  const { zara, iva, mira, anybody, does, makes, refuses, reads, readsAll } = town;
  const first = { heldOn: '2001-01-01', title: 'The first', agreements: [{ text: 'No soup.' }] };
  await refuses('NotInThePast', zara, 'POST /sessions/past', { ...first, heldOn: '2999-01-01' });
  const past = await makes(zara, 'POST /sessions/past', first);
  const { agreements, revision } = await reads(anybody, `/sessions/${past}/approval`);

  await refuses('EmergencyIsFixed', zara, 'POST /sessions', { ...SPRING, kind: 'emergency', repeats: 'weekly' });
  const session = await makes(zara, 'POST /sessions', { ...SPRING, beginsAt: town.in({ days: 1 }), repeats: 'weekly' });
  const path = `/sessions/${session}`;
  await does(mira, `POST ${path}/items`, { words: 'Keys' });
  await refuses('NotYourItem', iva, `POST ${path}/items/withdrawal`, { words: 'Keys' });
  await does(mira, `POST ${path}/items/withdrawal`, { words: 'Keys' });
  await does(zara, `POST ${path}/move`, { beginsAt: town.in({ minutes: 1 }), place: 'The yard' });
  await town.passes({ minutes: 1 });
  await does(zara, `POST ${path}/opening`);

  const replaces = { session: past, agreement: (agreements as string[])[0] };
  const terms = { text: 'Soup after all.', who: mira.id, replaces };
  await refuses('DoerIsNoMember', zara, `POST ${path}/agreements`, { ...terms, who: randomUUID() });
  const agreement = await makes(zara, `POST ${path}/agreements`, { ...terms, item: 1 });
  await does(zara, `PUT ${path}/agreements/${agreement}`, { ...terms, due: '2200-01-01' });
  await does(mira, `PUT ${path}/agreements/${agreement}/done`, { done: true });
  await does(zara, `DELETE ${path}/agreements/${await makes(zara, `POST ${path}/agreements`, { text: 'Twice.' })}`);

  await refuses('NotAtSession', mira, `POST /sessions/${past}/approval`, { approvedIn: session, revision });
  await does(mira, `PUT ${path}/presence`);
  await refuses('TooFewToApprove', mira, `POST /sessions/${past}/approval`, { approvedIn: session, revision });
  await does(zara, `PUT ${path}/presence`);
  await does(mira, `POST /sessions/${past}/approval`, { approvedIn: session, revision });
  await refuses('MinutesAreApproved', zara, `PUT /sessions/${past}/title`, { title: 'The very first' });
  await refuses('MayNotConvene', mira, `PUT ${path}/title`, { title: 'Summer' });
  await does(zara, `PUT ${path}/title`, { title: 'Summer' });
  await does(zara, `POST ${path}/close`);
  await town.passes({});
  const { followedBy, agenda } = await reads(anybody, path);
  const wording = (item?: string) => `PUT ${path}/items/${item}/wording`;
  await refuses('NoSuchItem', zara, wording(randomUUID()), { words: 'Stew' });
  await does(zara, wording((agenda as { id: string }[])[0]?.id), { words: 'Stew' });
  await does(zara, `DELETE /sessions/${String(followedBy)}/series`);
  await refuses('DoesNotRepeat', zara, `DELETE /sessions/${String(followedBy)}/series`);
  await does(zara, `POST /sessions/${String(followedBy)}/cancellation`, { reason: 'It rains.' });
  await readsAll(iva, `${path}/minutes`, `/sessions/${past}/minutes`, `/sessions/${past}`);
  await readsAll(anybody, '/agreements', '/agreements?state=done', `/agreements/${agreement}`);
}

/** The secretary writes the minutes of a session that nobody opened, and a member objects. */
async function neverOpened(town: WatchedTown): Promise<void> {
  const { zara, oren, iva, mira, anybody, does, makes, refuses, readsAll } = town;
  const path = `/sessions/${await makes(zara, 'POST /sessions', { ...SPRING, endsAt: town.in({ minutes: 1 }) })}`;
  const objection = { statement: town.personal('Nobody mentioned soup.') };
  await refuses('SecretaryIsNoMember', zara, `PUT ${path}/secretary`, { who: randomUUID() });
  await does(zara, `PUT ${path}/secretary`, { who: mira.id });
  await does(oren, `PUT ${path}/apology`);
  await does(oren, `DELETE ${path}/apology`);
  await does(zara, `PUT ${path}/attendance/${iva.id}`);
  await does(iva, `PUT ${path}/presence`);
  await refuses('WasNotLeftUnopened', mira, `POST ${path}/late-minutes`);
  await refuses('HasNoMinutes', iva, `POST ${path}/objections`, objection);
  await town.passes({ minutes: 1 });

  await does(mira, `POST ${path}/late-minutes`);
  await does(mira, `PUT ${path}/attendees/${oren.id}`, { present: true });
  await refuses('WasNoMemberThen', mira, `PUT ${path}/attendees/${randomUUID()}`, { present: true });
  const id = await makes(iva, `POST ${path}/objections`, objection);
  await refuses('ObjectionStands', iva, `POST ${path}/objections`, objection);
  await refuses('NotYourObjection', oren, `DELETE ${path}/objections/${id}`);
  for (const reader of [anybody, iva]) await readsAll(reader, `${path}/minutes`);
  await does(iva, `DELETE ${path}/objections/${id}`);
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
  const barrier = `/barriers/${await makes(goro, 'POST /barriers', order)}`;
  await readsAll(iva, barrier, `${barrier}/since-the-vote`);
  await refuses('AwaitsRatification', goro, 'POST /barriers', order);
}
