// Schedules notices: which event causes which notice, and when it is due. A notice's obligation ends when it is sent or
// becomes obsolete, for example because its vote is over. If an optional notice has no recipients, nothing is written
// to the log.
import type { CallEvent } from '#defence/calls-for-help';
import type { CharterEvent, ContactEvent, MembershipEvent, PartyEvent, PersonEvent } from '#community';
import type { CaseEvent, CorrectionEvent, LotEvent } from '#custody';
import type {
  DisputeEvent,
  MarkEvent,
  ObjectionEvent,
  ProposalEvent,
  ReminderEvent,
  SessionEvent,
  UndertakingsEvent,
  TableVoteEvent,
} from '#governance';
import { moveOf, unsettlesHelpers, type GatheringEvent } from '#defence/gatherings';
import { INCIDENT_KINDS, type Alarm, type IncidentEvent, type MovedAlarms } from '#defence/incidents';
import type { AlarmEscalated } from '#defence/response';
import { defined, instantOf, msOf, type Instant } from '#kernel';
import { process } from '#runtime';
import {
  lapseNoticeKey,
  scheduleDisownedNotice,
  scheduleTableNotices,
  scheduleUndecidedNotice,
} from './council-notices.ts';
import { remindOfExtendedLoan, remindOfLoan } from './loan-reminders.ts';
import {
  type Ending,
  type NoticeEvent,
  type PendingNotice,
  type Scheduled,
  type Happened,
  noticeKey,
  scheduleNotice,
} from './notice.ts';
import { reminderNoticeKey, scheduleReminder } from './reminder-notice.ts';

const DAY = 86_400_000;

/** An event that has these ids among its data. */
interface Naming<Id extends string> {
  readonly data: Readonly<Record<Id, string>>;
}

/** When to send a reminder: `days` before the end, or when a quarter of the period is left, whichever is later. */
const reminderTime = ({ time }: Happened, end: Instant, days: number): Instant =>
  instantOf(msOf(end) - Math.min(days * DAY, Math.max(0, Math.floor((msOf(end) - time) / 4))));

type OfVote = Happened & { readonly data: { readonly proposal: string; readonly closesAt: Instant } };
export const scheduleVoteClosingNotice = (event: OfVote) =>
  scheduleNotice(event, 'vote-closes', event.data.proposal, {}, reminderTime(event, event.data.closesAt, 1));
const scheduleVoteNotices = (event: OfVote) => [
  scheduleNotice(event, 'vote-opens', event.data.proposal),
  scheduleVoteClosingNotice(event),
];

/**
 * Schedules the notice for an alarm. Each kind of alarm in an incident gets its own notice. So if somebody reports an
 * injury during an open break-in, people are notified again. An alarm that is passed on to a place's people gets its
 * own too, or finishing the first notice would discharge it unsent. So does a device's, which a person's may follow at once.
 */
export function scheduleAlarmNotice(
  event: Happened & {
    readonly position: number;
    readonly data: Alarm & {
      readonly passedOn?: true;
      readonly correctsPlace?: true;
      readonly wasPartOf?: string;
      readonly moved?: MovedAlarms;
    };
  },
): Scheduled<'alarm'> {
  const { incident, kind, by, contacts, location = '', tappedAt = instantOf(event.time), passedOn } = event.data;
  const { moved } = event.data;
  const { device, reading } = moved ?? event.data;
  const facts = {
    title: location,
    alarm: kind,
    by,
    contacts: contacts.join(),
    at: moved?.raisedAt ?? tappedAt,
    ...defined({ device, reading }),
    ...(passedOn && { passedOn: 'yes' }),
    ...(event.data.correctsPlace && { correctsPlace: 'yes' }),
    ...(event.data.wasPartOf && { wasPartOf: event.data.wasPartOf }),
    ...(moved && {
      toldSince: moved.since,
      formerIncidents: moved.formerIncidents.join(),
      formerContacts: moved.formerContacts.join(),
    }),
  };
  const hasOwnNotice = passedOn || 'isResent' in event.data || device !== undefined;
  const key = noticeKey('alarm', hasOwnNotice ? `${incident}.${kind}.${event.position}` : `${incident}.${kind}`);
  return { ...scheduleNotice(event, 'alarm', incident, { facts }), key };
}
/** An alarm that nobody answered is passed on to more people. */
export function scheduleEscalationNotice(
  event: Happened & AlarmEscalated & { readonly position: number },
): Scheduled<'alarm'> {
  const { to, raisedAt, ...alarm } = event.data;
  const notice = scheduleAlarmNotice({ ...event, data: { ...alarm, tappedAt: raisedAt, passedOn: true } });
  return { ...notice, data: { ...notice.data, facts: { ...notice.data.facts, escalatedTo: to } } };
}
/** Whether the notice repeats an alarm, because its incident got a place or nobody answered. */
export const isPassedOn = ({ facts }: PendingNotice): boolean => facts?.['passedOn'] !== undefined;
export const alarmNoticeKeys = ({ data: { incident } }: Naming<'incident'>): string[] =>
  INCIDENT_KINDS.map((kind) => noticeKey('alarm', `${incident}.${kind}`));

export const scheduleCallForHelpNotice = (event: Happened & Extract<CallEvent, { type: 'CallForHelpOpened' }>) => {
  const { call, title, occasion } = event.data;
  return scheduleNotice(event, 'call-for-help', call, { facts: { title, occasion } });
};

export const scheduleEnding = (event: Happened & { readonly actor: string }, kind: Ending, subject: string) =>
  scheduleNotice(event, kind, subject, { facts: { by: event.actor } });

export function scheduleSessionNotice<Kind extends 'emergency' | 'session' | 'session-off'>(
  event: Happened & Extract<SessionEvent, { type: 'SessionConvened' | 'SessionCalledOff' }>,
  kind: Kind,
) {
  const { session, by, title, beginsAt: at, endsAt: until } = event.data;
  return scheduleNotice(event, kind, session, { facts: { title, at, until, by } });
}

/** Each move has its own key, or finishing the notice of one would discharge the next unsent. */
function scheduleGatheringMove(event: Parameters<typeof moveOf>[0]): Scheduled | undefined {
  const move = moveOf(event);
  if (!move || !unsettlesHelpers(move)) return undefined;
  const { gathering } = event.data;
  return {
    ...scheduleNotice(event, 'gathering-moved', gathering),
    key: noticeKey('gathering-moved', `${gathering}.${move.position}`),
  };
}

/** It has its own key, or finishing the invitation would discharge it unsent. */
const moveNoticeKey = (session: string): string => noticeKey('session', `${session}.moved`);

function scheduleMoveNotice(event: Happened & Extract<SessionEvent, { type: 'SessionMoved' }>): Scheduled {
  const { session, title, place: movedTo, beginsAt: at, endsAt: until } = event.data;
  return {
    ...scheduleNotice(event, 'session', session, { facts: { title, at, until, movedTo } }),
    key: moveNoticeKey(session),
  };
}

const announcementKey = ({ data: { proposal } }: Naming<'proposal'>): string => noticeKey('session', proposal);

/** Repeats a meeting's invitation if the event has announced a proposal for it. `announces` lists their ids. */
const scheduleAnnouncement = (event: Happened, subject: string, facts: { announces: string; session?: string }) =>
  scheduleNotice(event, 'session', subject, { facts });

const voteNoticeKeys = ({ data: { proposal } }: Naming<'proposal'>): string[] => [
  noticeKey('vote-opens', proposal),
  noticeKey('vote-closes', proposal),
  reminderNoticeKey(proposal),
];
const freezeNoticeKey = ({ data: { proposal } }: Naming<'proposal'>): string => noticeKey('freeze', proposal);

const officeNoticeKeys = ({ data: { person, role } }: Naming<'person' | 'role'>): string[] => {
  const subject = `${person}.${role}`;
  return [noticeKey('appointment', subject), noticeKey('term-ends', subject)];
};
const appointmentNoticeKey = ({ data: { party, person } }: Naming<'party' | 'person'>): string =>
  noticeKey('appointment', `${person}.${party}`);

const disputeNoticeKeys = ({ data: { dispute } }: Naming<'dispute'>): string[] => [
  noticeKey('hearing', dispute),
  noticeKey('arbiter', dispute),
];
const scheduleRulingNotice = (event: Happened & Naming<'dispute' | 'proposal'>) =>
  scheduleNotice(event, 'ruling', event.data.dispute, { facts: { proposal: event.data.proposal } });

const scheduleCaseClosedNotice = (event: Happened & Naming<'case'>) =>
  scheduleNotice(event, 'case-closed', event.data.case);
const openCaseNoticeKeys = ({ data }: Naming<'case'>): string[] => [
  noticeKey('case-opened', data.case),
  noticeKey('case-judge', data.case),
];

const sunsetNoticeKey = ({ data: { protocol } }: Naming<'protocol'>): string => noticeKey('sunset', protocol);
const offerNoticeKey = ({ data: { transfer } }: Naming<'transfer'>): string => noticeKey('offer-lapses', transfer);
export const sessionNoticeKeys = ({ data: { session } }: Naming<'session'>): string[] => [
  noticeKey('emergency', session),
  noticeKey('session', session),
  moveNoticeKey(session),
  noticeKey('session', `${session}.agenda`),
];
const confirmationNoticeKey = ({ data: { person } }: Naming<'person'>): string => noticeKey('confirmation', person);

/** Goes to the person's existing address and devices, so that they find out if somebody is stealing their identity. */
export const scheduleRelinkingNotice = (event: Happened & Extract<PersonEvent, { type: 'RelinkingConfirmed' }>) =>
  scheduleNotice(event, 'relinking', event.data.person, {
    persons: [event.data.person],
    facts: { until: event.data.effectiveAt },
  });
export const relinkingNoticeKey = ({ data: { person } }: Naming<'person'>): string => noticeKey('relinking', person);

export const noticesProcess = process<
  | CallEvent
  | CaseEvent
  | CharterEvent
  | ContactEvent
  | CorrectionEvent
  | DisputeEvent
  | GatheringEvent
  | IncidentEvent
  | AlarmEscalated
  | LotEvent
  | MarkEvent
  | MembershipEvent
  | NoticeEvent
  | ObjectionEvent
  | PartyEvent
  | PersonEvent
  | ProposalEvent
  | ReminderEvent
  | SessionEvent
  | TableVoteEvent
  | UndertakingsEvent,
  PendingNotice
>()({
  name: 'telling',
  version: 16,
  opens: {
    ContactEntered: (event) =>
      scheduleNotice(event, 'confirmation', event.data.person, {
        persons: [event.data.person],
        facts: { contact: event.data.contact },
      }),
    TokenMinted: (event) =>
      event.data.told
        ? scheduleNotice(event, 'token', event.data.tokenId, { persons: [event.data.person] })
        : undefined,
    // A vote by show of hands has no `VotingOpened` event, so send its "vote opens" notice as soon as the proposal is
    // frozen.
    ProposalFrozen(event) {
      const { proposal, meeting, room } = event.data;
      return room ? undefined : scheduleNotice(event, meeting ? 'vote-opens' : 'freeze', proposal);
    },
    CouncilVoteRecorded: scheduleTableNotices,
    CouncilVoteDisowned: scheduleDisownedNotice,
    VotingOpened: (event) => (event.data.inRoom ? undefined : scheduleVoteNotices(event)),
    ProposalAdmitted: (event) => scheduleAnnouncement(event, event.data.proposal, { announces: event.data.proposal }),
    AgendaRevised(event) {
      const { session, added } = event.data;
      return added && scheduleAnnouncement(event, `${session}.agenda`, { announces: added.join(), session });
    },
    RulesChanged: (event) =>
      event.data.rules.roomVotes ? scheduleAnnouncement(event, 'rules', { announces: '' }) : undefined,
    VotingExtended: scheduleVoteNotices,
    OverrideVotingOpened: scheduleVoteNotices,
    VotersReminded: scheduleReminder,
    ProposalCertified: (event) => scheduleNotice(event, 'result', event.data.proposal),
    ProposalReturned: scheduleUndecidedNotice,
    UnsealingBegan: (event) =>
      event.data.until === undefined
        ? undefined
        : scheduleNotice(event, 'trustee', event.data.proposal, { facts: { until: event.data.until } }),
    ProposalFoundInadmissible: (event) => scheduleNotice(event, 'inadmissible', event.data.proposal),
    ProposalNeedsRebase: (event) => scheduleNotice(event, 'rebase', event.data.proposal),
    ObjectionMade(event) {
      const { proposal, person, by, says } = event.data;
      return says === 'not-entitled' && by !== person
        ? scheduleNotice(event, 'objection', `${proposal}.${person}`, { persons: [person], facts: { proposal } })
        : undefined;
    },
    // Tell the voter that they were marked as having voted on paper. If that is false, they can have the mark removed
    // while the polls are open.
    VoterMarked: (event) => {
      const { proposal, voter, withdrew, linked } = event.data;
      return withdrew || linked
        ? scheduleNotice(event, 'on-paper', `${proposal}.${voter}`, { persons: [voter], facts: { proposal } })
        : undefined;
    },
    ProposalVetoed: (event) => scheduleNotice(event, 'veto', event.data.proposal),
    DisputeOpened: (event) =>
      scheduleNotice(event, 'hearing', event.data.dispute, {
        ...(event.data.named && { persons: event.data.named }),
        facts: { proposal: event.data.proposal, by: event.data.by },
      }),
    ArbitersDrawn: (event) => {
      const { dispute, proposal, arbiters } = event.data;
      return arbiters.length === 0
        ? undefined
        : scheduleNotice(event, 'arbiter', dispute, { persons: arbiters, facts: { proposal } });
    },
    ArbiterReplaced: (event) => {
      const { dispute, proposal, arbiter } = event.data;
      return scheduleNotice(event, 'arbiter', `${dispute}.${arbiter}`, {
        persons: [arbiter],
        facts: { proposal, dispute },
      });
    },
    DisputeRuled: scheduleRulingNotice,
    DisputeLapsed: scheduleRulingNotice,
    // Send both notices only after the judges are drawn. Otherwise somebody could be invited to give a statement and
    // then be drawn as a judge.
    CaseJudgesDrawn: (event) => [
      scheduleNotice(event, 'case-opened', event.data.case),
      scheduleNotice(event, 'case-judge', event.data.case),
    ],
    CaseJudgeReplaced: (event) => ({
      ...scheduleNotice(event, 'case-judge', event.data.case, { persons: [event.data.judge] }),
      key: noticeKey('case-judge', `${event.data.case}.${event.data.judge}`),
    }),
    CaseRuled: scheduleCaseClosedNotice,
    CaseWithdrawn: scheduleCaseClosedNotice,
    CaseLapsed: scheduleCaseClosedNotice,
    RoleGranted(event) {
      const { person, role, until } = event.data;
      const subject = `${person}.${role}`;
      const rest = { persons: [person], facts: { role, ...(until === undefined ? {} : { until }) } };
      return [
        scheduleNotice(event, 'appointment', subject, rest),
        ...(until === undefined
          ? []
          : [scheduleNotice(event, 'term-ends', subject, rest, reminderTime(event, until, 30))]),
      ];
    },
    RepresentativeAppointed: (event) => {
      const { person, party, until } = event.data;
      return scheduleNotice(event, 'appointment', `${person}.${party}`, { persons: [person], facts: { party, until } });
    },
    MemberSuspended: (event) =>
      scheduleNotice(event, 'suspension', event.data.person, {
        persons: [event.data.person],
        facts: { until: event.data.appealUntil },
      }),
    JudgesDrawn: (event) =>
      event.data.judges.length === 0
        ? undefined
        : scheduleNotice(event, 'judge', event.data.person, { persons: event.data.judges }),
    RelinkingConfirmed: scheduleRelinkingNotice,
    StrikingConfirmed: (event) =>
      scheduleNotice(event, 'striking', event.data.person, {
        persons: [event.data.person],
        facts: { until: event.data.effectiveAt },
      }),
    ApplicationRefused: (event) =>
      scheduleNotice(event, 'refusal', event.data.person, { persons: [event.data.person] }),
    SunsetAnnounced: (event) => scheduleNotice(event, 'sunset', event.data.protocol),
    // A former member's delegations may be listed across several events. Schedule the notice only on the last one, so
    // that everybody is notified once.
    UndertakingsListed(event) {
      const { person, endedAt, delegations, next } = event.data;
      return next === undefined && delegations.some(({ to }) => to === person)
        ? scheduleNotice(event, 'delegate-gone', person, { facts: { endedAt: String(endedAt) } })
        : undefined;
    },
    CustodyOffered: (event) =>
      event.data.expiresAt === undefined
        ? undefined
        : scheduleNotice(event, 'offer-lapses', event.data.transfer, {}, reminderTime(event, event.data.expiresAt, 1)),
    OfferAccepted: remindOfLoan,
    LoanExtended: remindOfExtendedLoan,
    CorrectionMade(event) {
      const { correction, material, told } = event.data;
      return told.length === 0
        ? undefined
        : scheduleNotice(event, 'correction', correction, { facts: { material, parties: told.join() } });
    },
    SessionConvened: (event) => scheduleSessionNotice(event, event.data.kind === 'emergency' ? 'emergency' : 'session'),
    SessionMoved: scheduleMoveNotice,
    SessionCalledOff: (event) => scheduleSessionNotice(event, 'session-off'),
    IncidentOpened: scheduleAlarmNotice,
    AlarmJoined: (event) => (event.data.repeats ? undefined : scheduleAlarmNotice(event)),
    AlarmEscalated: scheduleEscalationNotice,
    CallForHelpOpened: scheduleCallForHelpNotice,
    IncidentClosed: (event) => scheduleEnding(event, 'incident-closed', event.data.incident),
    GatheringChanged: scheduleGatheringMove,
    GatheringCancelled: (event) => scheduleEnding(event, 'gathering-cancelled', event.data.gathering),
    CallForHelpEnded: (event) => scheduleEnding(event, 'call-ended', event.data.call),
    EmergencyAnnulled: (event) => scheduleEnding(event, 'call-ended', event.data.proposal),
    NoticesSent: ({ data: { rest } }) =>
      rest.map(({ notice, due, owed: data }) => ({ key: notice, data, ...(due === undefined ? {} : { due }) })),
  },
  discharges: {
    NoticesSent: ({ data }) => data.notice,
    ContactWithdrawn: confirmationNoticeKey,
    ProposalFrozen: (event) => [announcementKey(event), ...(event.data.atTable ? [lapseNoticeKey(event)] : [])],
    VotingOpened: freezeNoticeKey,
    ProposalAdmitted: ({ data: { proposal } }) => noticeKey('inadmissible', proposal),
    ProposalWithdrawn: (event) => [
      noticeKey('inadmissible', event.data.proposal),
      noticeKey('rebase', event.data.proposal),
      freezeNoticeKey(event),
      announcementKey(event),
      ...voteNoticeKeys(event),
    ],
    ProposalRebased: ({ data: { proposal } }) => noticeKey('rebase', proposal),
    ProposalLapsed: freezeNoticeKey,
    ProposalReturned: freezeNoticeKey,
    PollsClosed: (event) => [...voteNoticeKeys(event), noticeKey('veto', event.data.proposal)],
    ProposalCertified: ({ data: { proposal } }) => noticeKey('trustee', proposal),
    ProposalAnnulled: ({ data: { proposal } }) => noticeKey('result', proposal),
    DisputeRuled: disputeNoticeKeys,
    DisputeLapsed: disputeNoticeKeys,
    CaseRuled: openCaseNoticeKeys,
    CaseWithdrawn: openCaseNoticeKeys,
    CaseLapsed: openCaseNoticeKeys,
    RoleGranted: officeNoticeKeys,
    RoleEnded: officeNoticeKeys,
    RoleRecalled: officeNoticeKeys,
    RoleLaidDown: officeNoticeKeys,
    SuspensionConfirmed: ({ data: { person } }) => noticeKey('judge', person),
    MemberReinstated: ({ data: { person } }) => [noticeKey('suspension', person), noticeKey('judge', person)],
    StrikingStopped: ({ data: { person } }) => noticeKey('striking', person),
    RelinkingStopped: relinkingNoticeKey,
    IdentityReplaced: relinkingNoticeKey,
    MembershipApplied: ({ data: { person } }) => noticeKey('refusal', person),
    RefusalAppealed: ({ data: { person } }) => noticeKey('refusal', person),
    RepresentativeRemoved: appointmentNoticeKey,
    ProtocolEnacted: sunsetNoticeKey,
    ProtocolRepealed: sunsetNoticeKey,
    ProtocolEnded: sunsetNoticeKey,
    SessionMoved: sessionNoticeKeys,
    SessionCalledOff: sessionNoticeKeys,
    SessionClosed: (event) => [...sessionNoticeKeys(event), noticeKey('session-off', event.data.session)],
    OfferAccepted: offerNoticeKey,
    OfferDeclined: offerNoticeKey,
    OfferWithdrawn: offerNoticeKey,
    OfferLapsed: offerNoticeKey,
    IncidentClosed: alarmNoticeKeys,
    CallForHelpEnded: ({ data: { call } }) => noticeKey('call-for-help', call),
  },
  run: ({ key, data }) => ({ command: 'Tell', body: { notice: key, owed: data } }),
});
