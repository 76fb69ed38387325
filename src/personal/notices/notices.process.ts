// Schedules notices: which event causes which notice, and when it is due. A notice is discharged when it is sent or
// becomes obsolete, as when its vote is over. One that reaches nobody leaves no trace in the log, unless it is binding.
import type { CallEvent } from '#defence/calls-for-help';
import type { CaseEvent, OfCase } from '#history/cases';
import type { CharterEvent, ContactEvent, MembershipEvent, PartyEvent, PersonEvent } from '#community';
import type { CorrectionEvent, LotEvent } from '#custody';
import type {
  DisputeEvent,
  MarkEvent,
  ObjectionEvent,
  ProposalEvent,
  SessionEvent,
  UndertakingsEvent,
} from '#governance';
import { INCIDENT_KINDS, type Alarm, type IncidentEvent } from '#defence/incidents';
import { instantOf, msOf, type Instant } from '#kernel';
import { process, type Owed } from '#runtime';
import type { NoticeEvent, NoticeKind, NoticeOwed } from './notice.ts';

const DAY = 86_400_000;

export const noticeKey = (kind: NoticeKind, subject: string): string => `${kind}.${subject}`;

interface Happened {
  readonly time: number;
}

function owed(
  { time }: Happened,
  kind: NoticeKind,
  subject: string,
  rest: Partial<NoticeOwed> = {},
  due?: Instant,
): Owed {
  const data: NoticeOwed = { kind, subject, since: due ?? instantOf(time), ...rest };
  return { key: noticeKey(kind, subject), data, ...(due === undefined ? {} : { due }) };
}

/** When to send a reminder: `days` before the end, or when a quarter of the time is left, whichever is later. */
const before = ({ time }: Happened, end: Instant, days: number): Instant =>
  instantOf(msOf(end) - Math.min(days * DAY, Math.max(0, Math.floor((msOf(end) - time) / 4))));

type OfVote = Happened & { readonly data: { readonly proposal: string; readonly closesAt: Instant } };
export const closingNotice = (event: OfVote): Owed =>
  owed(event, 'vote-closes', event.data.proposal, {}, before(event, event.data.closesAt, 1));
const vote = (event: OfVote): Owed[] => [owed(event, 'vote-opens', event.data.proposal), closingNotice(event)];

/** Each kind of alarm gets its own notice, so that an injury is still reported if it joins an open break-in. */
export function alarmNotice(event: Happened & { readonly data: Alarm }): Owed {
  const { incident, kind, by, contacts, location = '', tappedAt = instantOf(event.time) } = event.data;
  const facts = { title: location, alarm: kind, by, contacts: contacts.join(), at: tappedAt };
  return { ...owed(event, 'alarm', incident, { facts }), key: noticeKey('alarm', `${incident}.${kind}`) };
}
export const alarmKeys = ({ data: { incident } }: { readonly data: { readonly incident: string } }): string[] =>
  INCIDENT_KINDS.map((kind) => noticeKey('alarm', `${incident}.${kind}`));

export function callNotice(event: Happened & Extract<CallEvent, { type: 'CallForHelpOpened' }>): Owed {
  const { call, by, title, until, occasion, subject: cause } = event.data;
  return owed(event, 'call-for-help', call, { facts: { title, by, until, occasion, cause } });
}

const votes = ({ data: { proposal } }: { readonly data: { readonly proposal: string } }): string[] => [
  noticeKey('vote-opens', proposal),
  noticeKey('vote-closes', proposal),
];
const frozen = ({ data: { proposal } }: { readonly data: { readonly proposal: string } }): string =>
  noticeKey('freeze', proposal);

const office = ({
  data: { person, role },
}: {
  readonly data: { readonly person: string; readonly role: string };
}): string[] => {
  const subject = `${person}.${role}`;
  return [noticeKey('appointment', subject), noticeKey('term-ends', subject)];
};
const representative = ({
  data: { party, person },
}: {
  readonly data: { readonly party: string; readonly person: string };
}): string => noticeKey('appointment', `${person}.${party}`);

const disputed = ({ data: { dispute } }: { readonly data: { readonly dispute: string } }): string[] => [
  noticeKey('hearing', dispute),
  noticeKey('arbiter', dispute),
];
const ruling = (event: Happened & { readonly data: { readonly dispute: string; readonly proposal: string } }): Owed =>
  owed(event, 'ruling', event.data.dispute, { facts: { proposal: event.data.proposal } });

const caseClosed = (event: Happened & { readonly data: OfCase }): Owed => owed(event, 'case-closed', event.data.case);
const openCase = ({ data }: { readonly data: OfCase }): string[] => [
  noticeKey('case-opened', data.case),
  noticeKey('case-judge', data.case),
];

const sunset = ({ data: { protocol } }: { readonly data: { readonly protocol: string } }): string =>
  noticeKey('sunset', protocol);
const offer = ({ data: { transfer } }: { readonly data: { readonly transfer: string } }): string =>
  noticeKey('offer-lapses', transfer);
const meeting = ({ data: { session } }: { readonly data: { readonly session: string } }): string[] => [
  noticeKey('emergency', session),
  noticeKey('session', session),
];
const confirmation = ({ data: { person } }: { readonly data: { readonly person: string } }): string =>
  noticeKey('confirmation', person);

const relinked = ({ data: { person } }: { readonly data: { readonly person: string } }): string =>
  noticeKey('relinking', person);

export const telling = process<
  | CallEvent
  | CaseEvent
  | CharterEvent
  | ContactEvent
  | CorrectionEvent
  | DisputeEvent
  | IncidentEvent
  | LotEvent
  | MarkEvent
  | MembershipEvent
  | NoticeEvent
  | ObjectionEvent
  | PartyEvent
  | PersonEvent
  | ProposalEvent
  | SessionEvent
  | UndertakingsEvent
>()({
  name: 'telling',
  version: 7,
  opens: {
    ContactEntered: (event) =>
      owed(event, 'confirmation', event.data.person, {
        persons: [event.data.person],
        facts: { contact: event.data.contact },
      }),
    TokenMinted: (event) =>
      event.data.told ? owed(event, 'token', event.data.tokenId, { persons: [event.data.person] }) : undefined,
    // A show of hands has no opening event, so notify everybody on the roll now.
    ProposalFrozen: (event) => owed(event, event.data.meeting ? 'vote-opens' : 'freeze', event.data.proposal),
    VotingOpened: vote,
    VotingExtended: vote,
    OverrideVotingOpened: vote,
    ProposalCertified: (event) => owed(event, 'result', event.data.proposal),
    UnsealingBegan: (event) =>
      event.data.until === undefined
        ? undefined
        : owed(event, 'trustee', event.data.proposal, { facts: { until: event.data.until } }),
    ProposalFoundInadmissible: (event) => owed(event, 'inadmissible', event.data.proposal),
    ProposalNeedsRebase: (event) => owed(event, 'rebase', event.data.proposal),
    ObjectionMade(event) {
      const { proposal, person, by, says } = event.data;
      return says === 'not-entitled' && by !== person
        ? owed(event, 'objection', `${proposal}.${person}`, { persons: [person], facts: { proposal } })
        : undefined;
    },
    // Notify the voter, who can have a false entry removed while the polls are open.
    VoterMarked: (event) => {
      const { proposal, voter, withdrew, linked } = event.data;
      return withdrew || linked
        ? owed(event, 'on-paper', `${proposal}.${voter}`, { persons: [voter], facts: { proposal } })
        : undefined;
    },
    ProposalVetoed: (event) => owed(event, 'veto', event.data.proposal),
    DisputeOpened: (event) =>
      owed(event, 'hearing', event.data.dispute, { facts: { proposal: event.data.proposal, by: event.data.by } }),
    ArbitersDrawn: (event) => {
      const { dispute, proposal, arbiters } = event.data;
      return arbiters.length === 0
        ? undefined
        : owed(event, 'arbiter', dispute, { persons: arbiters, facts: { proposal } });
    },
    ArbiterReplaced: (event) => {
      const { dispute, proposal, arbiter } = event.data;
      return owed(event, 'arbiter', `${dispute}.${arbiter}`, { persons: [arbiter], facts: { proposal, dispute } });
    },
    DisputeRuled: ruling,
    DisputeLapsed: ruling,
    // Sent after the draw, so that no judge is asked to give their side.
    CaseJudgesDrawn: (event) => [
      owed(event, 'case-opened', event.data.case),
      owed(event, 'case-judge', event.data.case),
    ],
    CaseRuled: caseClosed,
    CaseWithdrawn: caseClosed,
    CaseLapsed: caseClosed,
    RoleGranted(event) {
      const { person, role, until } = event.data;
      const [subject, rest] = [
        `${person}.${role}`,
        { persons: [person], facts: { role, ...(until === undefined ? {} : { until }) } },
      ];
      return [
        owed(event, 'appointment', subject, rest),
        ...(until === undefined ? [] : [owed(event, 'term-ends', subject, rest, before(event, until, 30))]),
      ];
    },
    RepresentativeAppointed: (event) => {
      const { person, party, until } = event.data;
      return owed(event, 'appointment', `${person}.${party}`, { persons: [person], facts: { party, until } });
    },
    MemberSuspended: (event) =>
      owed(event, 'suspension', event.data.person, {
        persons: [event.data.person],
        facts: { until: event.data.appealUntil },
      }),
    JudgesDrawn: (event) =>
      event.data.judges.length === 0
        ? undefined
        : owed(event, 'judge', event.data.person, { persons: event.data.judges }),
    // Sent to the person's existing address, so that they find out if somebody is stealing their identity.
    RelinkingConfirmed: (event) =>
      owed(event, 'relinking', event.data.person, {
        persons: [event.data.person],
        facts: { until: event.data.effectiveAt },
      }),
    StrikingConfirmed: (event) =>
      owed(event, 'striking', event.data.person, {
        persons: [event.data.person],
        facts: { until: event.data.effectiveAt },
      }),
    ApplicationRefused: (event) => owed(event, 'refusal', event.data.person, { persons: [event.data.person] }),
    SunsetAnnounced: (event) => owed(event, 'sunset', event.data.protocol),
    // Wait for the last part of the list, so that everybody is notified only once.
    UndertakingsListed(event) {
      const { person, endedAt, delegations, next } = event.data;
      return next === undefined && delegations.some(({ to }) => to === person)
        ? owed(event, 'delegate-gone', person, { facts: { endedAt: String(endedAt) } })
        : undefined;
    },
    CustodyOffered: (event) =>
      event.data.expiresAt === undefined
        ? undefined
        : owed(event, 'offer-lapses', event.data.transfer, {}, before(event, event.data.expiresAt, 1)),
    CorrectionMade(event) {
      const { correction, material, told } = event.data;
      return told.length === 0
        ? undefined
        : owed(event, 'correction', correction, { facts: { material, parties: told.join() } });
    },
    SessionConvened(event) {
      const { session, kind, title, beginsAt: at, endsAt: until } = event.data;
      return owed(event, kind === 'emergency' ? 'emergency' : 'session', session, { facts: { title, at, until } });
    },
    SessionCalledOff(event) {
      const { session, title, beginsAt: at, endsAt: until } = event.data;
      return owed(event, 'session-off', session, { facts: { title, at, until } });
    },
    IncidentOpened: alarmNotice,
    AlarmJoined: (event) => (event.data.repeats ? undefined : alarmNotice(event)),
    CallForHelpOpened: callNotice,
    NoticesSent: ({ data: { rest } }) =>
      rest.map(({ notice, due, owed: data }) => ({ key: notice, data, ...(due === undefined ? {} : { due }) })),
  },
  discharges: {
    NoticesSent: ({ data }) => data.notice,
    ContactWithdrawn: confirmation,
    VotingOpened: frozen,
    ProposalAdmitted: ({ data: { proposal } }) => noticeKey('inadmissible', proposal),
    ProposalWithdrawn: ({ data: { proposal } }) => [noticeKey('inadmissible', proposal), noticeKey('rebase', proposal)],
    ProposalRebased: ({ data: { proposal } }) => noticeKey('rebase', proposal),
    ProposalLapsed: frozen,
    ProposalReturned: frozen,
    PollsClosed: (event) => [...votes(event), noticeKey('veto', event.data.proposal)],
    ProposalCertified: ({ data: { proposal } }) => noticeKey('trustee', proposal),
    ProposalAnnulled: ({ data: { proposal } }) => noticeKey('result', proposal),
    DisputeRuled: disputed,
    DisputeLapsed: disputed,
    CaseRuled: openCase,
    CaseWithdrawn: openCase,
    CaseLapsed: openCase,
    RoleGranted: office,
    RoleEnded: office,
    RoleRecalled: office,
    RoleLaidDown: office,
    SuspensionConfirmed: ({ data: { person } }) => noticeKey('judge', person),
    MemberReinstated: ({ data: { person } }) => [noticeKey('suspension', person), noticeKey('judge', person)],
    StrikingStopped: ({ data: { person } }) => noticeKey('striking', person),
    RelinkingStopped: relinked,
    IdentityReplaced: relinked,
    MembershipApplied: ({ data: { person } }) => noticeKey('refusal', person),
    RefusalAppealed: ({ data: { person } }) => noticeKey('refusal', person),
    RepresentativeRemoved: representative,
    ProtocolEnacted: sunset,
    ProtocolRepealed: sunset,
    ProtocolEnded: sunset,
    SessionCalledOff: meeting,
    SessionClosed: (event) => [...meeting(event), noticeKey('session-off', event.data.session)],
    OfferAccepted: offer,
    OfferDeclined: offer,
    OfferWithdrawn: offer,
    OfferLapsed: offer,
    IncidentClosed: alarmKeys,
    CallForHelpEnded: ({ data: { call } }) => noticeKey('call-for-help', call),
  },
  run: ({ key, data }) => ({ command: 'Tell', body: { notice: key, owed: data as NoticeOwed } }),
});
