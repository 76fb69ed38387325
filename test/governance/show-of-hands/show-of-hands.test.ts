// A session decides by a show of hands.
import { describe, expect, test } from '@jest/globals';
import { charter, communityView, membership, type EmergencyRule, type Rules } from '#community';
import { USUAL_EMERGENCY } from '#web/pages/community/charter/suggested-rules.ts';
import { isCloseResult } from '#governance/proposal-state/margin.ts';
import type { PollingEvent } from '#governance/paper-votes/paper-votes.events.ts';
import type { ProposedText } from '#governance/proposal-state/measure.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { attendanceDecider } from '#governance/sessions/attendance.ts';
import type { Session } from '#governance/sessions/session.events.ts';
import { showOfHandsDecider } from '#governance/show-of-hands/show-of-hands.ts';
import { countHandsDecider, nameTellersDecider, TELLERS } from '#governance/show-of-hands/tellers.ts';
import { after } from '#kernel';
import { addressNotice, noticesProcess, composeNoticeEmail, type NoticeTables } from '#personal/notices';
import { folded, given, NOON, recorded } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import {
  admitted,
  admittedBy,
  AT_ONCE,
  drafted,
  frozen,
  ILMARI,
  inDeliberation,
  inForce,
  member,
  NOOR,
  OPENS,
  ORDINARY,
  P,
  sealed,
  steward,
  STRANGER,
  submitted,
  text,
  ZARA,
} from '../village.ts';

const SESSION: Session = {
  session: 's',
  kind: 'ordinary',
  by: ZARA,
  title: 'Spring',
  place: 'Main hall',
  beginsAt: OPENS,
  endsAt: after(OPENS, { hours: 12 }),
  agenda: [{ proposal: P, textRevision: 1 }],
  open: true,
};
const sessions = (change: Partial<Session> = {}) => ({ sessions: { present: [{ ...SESSION, ...change }] } });
const ruled = (rules: Partial<Rules>) => ({
  charter: folded(charter, ...inForce, {
    type: 'RulesChanged',
    data: { proposal: 'r', rules: { ...AT_ONCE, ...rules }, charterRevision: 1 },
  }),
});
const forHands = { type: 'ProposalFrozen', data: { ...frozen().data, meeting: 's' } } as ProposalEvent;
const awaited = { proposal: folded(proposalFold, ...inDeliberation, forHands, sealed()) };

describe('calling a show of hands', () => {
  const call = (context: object, written: ProposedText = text) =>
    given(
      showOfHandsDecider,
      drafted(ILMARI, 1, written),
      submitted,
      admittedBy(),
      { membership: steward },
      ruled({ showOfHands: true }),
      sessions(),
      context,
    ).when('CallShowOfHands', { proposal: P, session: 's', textRevision: 1 }, { actor: ZARA });

  test('freezes the text for the session, under the usual rule and with nothing that could extend it', () => {
    const { state } = call({});
    expect(state).toMatchObject({ status: 'frozen', frozen: { meeting: 's', rule: ORDINARY, opensAt: OPENS } });
    for (const term of ['lateSwing', 'outage', 'canvass']) expect(state).not.toHaveProperty(`frozen.${term}`);
  });

  test('needs the charter’s permission, a place on an ordinary agenda, three days’ notice and the reading time', () => {
    call(ruled({})).thenRefused('NoShowOfHands');
    call(sessions({ agenda: [] })).thenRefused('NotOnSessionAgenda');
    call(sessions({ kind: 'emergency' })).thenRefused('NotOnSessionAgenda');
    call({
      ...ruled({ showOfHands: true, reading: {} }),
      ...sessions({ beginsAt: after(NOON, { hours: 71 }) }),
    }).thenRefused('SessionTooSoon');
    call(ruled({ showOfHands: true, reading: { days: 4 } })).thenRefused('SessionTooSoon');
  });

  test('is not for changing the rules, nor for a secret vote', () => {
    call({}, { ...text, measure: { kind: 'change-rules', rules: { sponsors: 3 } } }).thenRefused('NotForShowOfHands');
    call({}, { ...text, measure: { kind: 'change-charter-text', replaces: 'Ours.', text: 'All ours.' } }).thenRefused(
      'NotForShowOfHands',
    );
    const privacy = { usual: 'secret', persons: 'secret', allowed: [], trustees: 2, release: { days: 2 } } as const;
    call(ruled({ showOfHands: true, privacy })).thenRefused('NotForShowOfHands');
  });
});

test('members are told of a show of hands when it is called', () => {
  given(noticesProcess, forHands).thenOwed(`vote-opens.${P}`);
  const tables = {
    governance: tablesAfter(protocolStatusView, recorded([...inDeliberation, forHands])),
    community: tablesAfter(communityView, []),
  } as NoticeTables;
  const { facts } = addressNotice({ kind: 'vote-opens', subject: P, since: NOON }, tables, NOON) ?? {};
  expect(facts && composeNoticeEmail('vote-opens', facts, 'en', { timeZone: 'UTC', url: '' }).text).toMatch(
    /will be decided by a show of hands at the meeting on Wednesday, June 24/,
  );
});

const named = { proposal: P, round: 1, station: TELLERS.station, name: 'Show of hands', officers: [NOOR, STRANGER] };
const staffed: PollingEvent = { type: 'StationOpened', data: named };

describe('tellers', () => {
  const town = {
    ...awaited,
    membership: steward,
    representatives: [],
    stewards: 3,
    officers: { [NOOR]: member, [STRANGER]: member },
  };
  const names = (tellers: readonly string[], actor = ZARA) =>
    ['NameTellers', { proposal: P, tellers }, { actor }] as const;

  test('are named by two stewards', () => {
    const proposed: PollingEvent = { type: 'StationProposed', data: { ...named, steward: ZARA } };
    given(nameTellersDecider, town)
      .when(...names(named.officers))
      .then(proposed);
    given(nameTellersDecider, town, proposed)
      .when(...names(named.officers))
      .thenRefused('AnotherSteward');
    given(nameTellersDecider, town, proposed)
      .when(...names(named.officers, ILMARI))
      .then(staffed);
  });

  test('are not named by a member who is no steward', () => {
    given(nameTellersDecider, town, { membership: member })
      .when(...names(named.officers))
      .thenRefused('StewardRequired');
  });

  test('are named by one steward if the tellers are the only other stewards', () => {
    given(nameTellersDecider, town, { officers: { [NOOR]: steward, [STRANGER]: steward } })
      .when(...names(named.officers))
      .then(staffed);
  });

  test('are neither the steward who names them, nor the proposer, nor an arbiter', () => {
    const arbiter = folded(membership, admitted(NOOR, ['member', 'arbiter']));
    given(nameTellersDecider, town)
      .when(...names([ZARA, ILMARI]))
      .thenRefused('TellerIsParty', { tellers: [ZARA, ILMARI] });
    given(nameTellersDecider, town, { officers: { [NOOR]: arbiter, [STRANGER]: member } })
      .when(...names(named.officers))
      .thenRefused('TellerIsParty', { tellers: [NOOR] });
  });
});

describe('the count', () => {
  const room = { ...awaited, ...sessions(), membership: member, arrivals: [11, 12, 13] };
  const counts = (actor: string, yes = 2, rehearsed = false) =>
    [
      'CountHands',
      { proposal: P, present: [], yes, no: 1, abstain: 0 },
      { actor, now: OPENS, ...(rehearsed ? { rehearsed } : {}) },
    ] as const;
  const eventsOf = ({
    decision,
  }: {
    readonly decision: { readonly accepted: boolean; readonly events?: readonly PollingEvent[] };
  }) => decision.events ?? [];
  const first = eventsOf(given(countHandsDecider, staffed, room).when(...counts(NOOR)));
  const second = (context: object, ...asked: Parameters<typeof counts>) =>
    given(countHandsDecider, staffed, first, room, context).when(...counts(...asked));

  test('stands once both tellers enter the same figures and the same people', () => {
    const agreed = eventsOf(second({}, STRANGER));
    expect(agreed).toMatchObject([{ type: 'BatchAgreed', data: { officers: [NOOR, STRANGER] } }]);
    for (const differing of [
      second({}, STRANGER, 1),
      second({ arrivals: [11, 12, 14] }, STRANGER),
      second({}, STRANGER, 2, true),
    ])
      expect(eventsOf(differing)).toMatchObject([{ type: 'BatchEntered' }]);
    second({}, NOOR).thenRefused('SecondOfficerNeeded');
    given(countHandsDecider, staffed, first, agreed, room)
      .when(...counts(NOOR, 1))
      .thenRefused('HandsCounted');
  });

  test('is entered only by a teller who is still a member, not even by a steward', () => {
    second({ membership: steward }, ZARA).thenRefused('NotATeller');
    second({ membership: membership.initial }, STRANGER).thenRefused('NotATeller');
    given(countHandsDecider, room)
      .when(...counts(NOOR))
      .thenRefused('NotATeller');
  });

  test('has no more hands than people, and is entered while the session is open', () => {
    second({}, STRANGER, 3).thenRefused('HandsDoNotFit', { hands: 4, present: 3 });
    second(sessions({ open: false }), STRANGER).thenRefused('SessionNotOpen');
  });

  test('is treated as narrow whatever the margin, since every hand went through the tellers', () => {
    const won = { yes: 15, no: 4, abstain: 0, roll: 25, rule: ORDINARY, outcome: 'passed' } as const;
    expect([isCloseResult(won), isCloseResult({ ...won, hands: { session: 's', present: 19, tellers: [] } })]).toEqual([
      false,
      true,
    ]);
  });
});

test('only a steward ticks people off, only members, and in an emergency only if the charter allows it', () => {
  const marks = (context: object) =>
    given(
      attendanceDecider,
      { session: SESSION, ...ruled({}), membership: steward, admissions: member.admissions ?? [] },
      context,
    ).when('MarkPresent', { session: 's', person: ILMARI }, { actor: ZARA, now: OPENS });
  marks({}).then({ type: 'MarkedPresent', data: { session: 's', person: ILMARI, by: ZARA } });
  marks({ membership: member }).thenRefused('StewardRequired');
  marks({ admissions: [] }).thenRefused('NoVoteHere');
  const inEmergency = (emergency: EmergencyRule) =>
    marks({ session: { ...SESSION, kind: 'emergency' }, ...ruled({ emergency }) });
  const { rollCall: _, ...withoutRollCall } = USUAL_EMERGENCY;
  inEmergency(withoutRollCall).thenRefused('OwnCheckInOnly');
  inEmergency(USUAL_EMERGENCY).then({ type: 'MarkedPresent', data: { session: 's', person: ILMARI, by: ZARA } });
});
