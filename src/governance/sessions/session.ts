// Rules for sessions: who may convene and chair them, when they can be held, and what can be on the agenda.
import {
  accept,
  after,
  contentHash,
  decider,
  instantOf,
  msOf,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Decision,
  type Instant,
  type Rejection,
} from '#kernel';
import {
  communityRejections,
  holdsRole,
  isInForce,
  isMember,
  type Charter,
  type CharterInForce,
  type EmergencyRule,
  type Membership,
  type Office,
  hasCouncil,
  rulesFor,
} from '#community';
import { commandToRun, process } from '#runtime';
import type { Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { buildAgenda, itemIdOf, orderAgenda, withId } from './agenda.ts';
import type {
  CallOffSession,
  CloseSession,
  ConveneSession,
  EndSession,
  OpenSession,
  ReviseAgenda,
} from './session.commands.ts';
import {
  findActiveSession,
  sessions,
  type Session,
  type SessionEvent,
  type SessionKind,
  type Sessions,
  type Undecided,
} from './session.events.ts';
import { sessionRejections } from './rejections.ts';
import { startSeries } from './series.ts';
import type { FrozenTerms } from '../proposal-state/certificate.ts';
import { councilRejections } from '../proposal-state/council.ts';

/**
 * The longest that a session may last. Together with `MAX_LEAD_TIME`, this stops one emergency session from blocking
 * the next for long.
 */
const MAX_DURATION = { ordinary: { days: 7 }, emergency: { days: 1 } };
const MAX_LEAD_TIME = { ordinary: { days: 365 }, emergency: { days: 14 } };
const DEFAULT_DURATION = { hours: 12 };

/** The end to announce. A session that was called without one closes by itself, but is not meant to last that long. */
export const announcedEndOf = ({ beginsAt, endsAt }: Pick<Session, 'beginsAt' | 'endsAt'>): Instant | undefined =>
  endsAt === after(beginsAt, DEFAULT_DURATION) ? undefined : endsAt;

type Closed = Extract<SessionEvent, { type: 'SessionClosed' }>['data'];

export interface SessionContext extends Act {
  readonly charter: Charter;
  readonly membership: Membership;
  /** The proposals on the agenda, in order. Also loaded when a session ends or is cancelled. */
  readonly proposals: readonly Proposal[];
  /** The proposals that a revision would remove from the agenda. */
  readonly dropped?: readonly Proposal[];
}

/** The charter's rule for emergency sessions; undefined if it allows none. */
export const emergencyRuleOf = ({ rules: { emergency } }: Pick<CharterInForce, 'rules'>): EmergencyRule | undefined =>
  emergency && emergency.conveners.length > 0 ? emergency : undefined;

/** Whether a steward may tick off who is present. At an emergency session, only if the charter says so. */
export const allowsRollCall = (kind: SessionKind, { rules }: Pick<CharterInForce, 'rules'>): boolean =>
  kind === 'ordinary' || rules.emergency?.rollCall === true;

/** The roles that may convene and chair this kind of session. */
export const chairRolesFor = (kind: SessionKind, charter: Pick<CharterInForce, 'rules'>): readonly Office[] =>
  kind === 'ordinary' ? ['steward'] : (emergencyRuleOf(charter)?.conveners ?? []);

export const mayChair = (kind: SessionKind, charter: CharterInForce, membership: Membership): boolean =>
  chairRolesFor(kind, charter).some((role) => holdsRole(membership, role));

export const isSecretaryOf = (
  { secretary }: { readonly secretary?: string | null | undefined },
  { actor, membership }: Pick<SessionContext, 'actor' | 'membership'>,
): boolean => secretary === actor && isMember(membership);

/**
 * Runs `decide` if the session is upcoming or open and the actor may chair it; otherwise refuses. With `orSecretary`,
 * so may the secretary of an ordinary session.
 */
export function withChairedSession(
  state: Sessions,
  id: string,
  context: SessionContext,
  decide: (session: Session, charter: CharterInForce) => Decision<SessionEvent>,
  { orSecretary = false } = {},
): Decision<SessionEvent> {
  const { charter, membership, onBehalfOf } = context;
  const session = findActiveSession(state, id);
  if (!session) return refuse(sessionRejections.NoSuchSession());
  const standsIn = orSecretary && session.kind === 'ordinary' && isSecretaryOf(session, context);
  if (!isInForce(charter) || onBehalfOf !== undefined || !(standsIn || mayChair(session.kind, charter, membership)))
    return refuse(sessionRejections.MayNotConvene());
  return decide(session, charter);
}

/** Works out a session's start and end, or returns a rejection. `earliest` is the earliest permitted start. */
export function sessionTimesFor(
  { kind, beginsAt, endsAt }: Pick<ConveneSession, 'kind' | 'beginsAt' | 'endsAt'>,
  earliest: Instant,
  now: Instant,
): { readonly beginsAt: Instant; readonly endsAt: Instant } | Rejection {
  const begins = beginsAt === undefined ? earliest : instantOf(msOf(beginsAt));
  if (begins < earliest) return sessionRejections.NoticeTooShort({ earliest });
  const ends = endsAt === undefined ? after(begins, DEFAULT_DURATION) : instantOf(msOf(endsAt));
  if (ends <= begins || ends > after(begins, MAX_DURATION[kind]) || begins > after(now, MAX_LEAD_TIME[kind]))
    return sessionRejections.InvalidSessionTime({ beginsAt: begins, endsAt: ends });
  return { beginsAt: begins, endsAt: ends };
}

/**
 * Why an emergency session cannot begin at this time; undefined if it can. `blocks` says whether another upcoming or
 * open emergency session counts as a conflict.
 */
function checkEmergencyInterval(
  { present, lastEmergency, idle = {} }: Sessions,
  { by, beginsAt }: Pick<Session, 'by' | 'beginsAt'>,
  { every }: EmergencyRule,
  blocks: (other: Session) => boolean,
): Rejection | undefined {
  const other = present.find((one) => one.kind === 'emergency' && blocks(one));
  if (other) return sessionRejections.EmergencyTooSoon({ session: other.session });
  const earliest = [lastEmergency, idle[by]]
    .map((last) => (last === undefined ? beginsAt : after(last, every)))
    .reduce((a, b) => (a > b ? a : b));
  return beginsAt < earliest ? sessionRejections.EmergencyTooSoon({ earliest }) : undefined;
}

export const isRejection = (found: object): found is Rejection => found instanceof Error;

const isVotedOnIn = (session: string, vote: Pick<FrozenTerms, 'emergency'> | undefined): boolean =>
  vote?.emergency?.session === session;

export function proposalsAwaitingHands(session: string, proposals: readonly Proposal[]): Undecided {
  const undecided = proposals.flatMap((one) =>
    one.status === 'frozen' && one.frozen?.meeting === session ? one.proposal : [],
  );
  return undecided.length > 0 ? { undecided } : {};
}

/**
 * Closes a session, unless one of its votes is about to open. An emergency session that held no vote is marked `idle`.
 * It then delays only its own convener's next emergency session, rather than everyone's.
 */
function decideClose(
  { session, kind, open, series }: Session,
  proposals: readonly Proposal[],
  how: Omit<Closed, 'session' | 'idle'>,
): Decision<SessionEvent> {
  const votes = proposals.flatMap((one) =>
    one.status !== 'absent' && [one.frozen, one.lastVote?.frozen].some((vote) => isVotedOnIn(session, vote)) ? one : [],
  );
  const next = votes.find(({ status, frozen }) => status === 'frozen' && isVotedOnIn(session, frozen));
  if (next) return refuse(proposalRejections.WrongPhase({ proposal: next.proposal, phase: next.status }));
  return accept({
    type: 'SessionClosed',
    data: {
      session,
      ...how,
      ...proposalsAwaitingHands(session, proposals),
      ...(series && { repeats: true as const }),
      ...(open && kind === 'emergency' && votes.length === 0 ? { idle: true as const } : {}),
    },
  });
}

/** Only its convener can end an emergency session early, so that opponents cannot shut it down. */
const isSomeoneElsesEmergency = ({ kind, by }: Session, actor: string): boolean => kind === 'emergency' && by !== actor;

export const sessionDecider = decider<SessionEvent, Sessions>()({
  ...sessions,
  name: 'convening',
  decide: {
    ConveneSession(command: ConveneSession, state, context: SessionContext): Decision<SessionEvent> {
      const { charter, membership, actor, now, newId, onBehalfOf } = context;
      const { kind, title, place, reasons, repeats, council } = command;
      if (!isInForce(charter)) return refuse(communityRejections.CommunityNotInForce());
      const limits = kind === 'emergency' ? emergencyRuleOf(charter) : undefined;
      if (kind === 'emergency' && !limits) return refuse(sessionRejections.NoEmergencySessions());
      if (onBehalfOf !== undefined || !mayChair(kind, charter, membership))
        return refuse(sessionRejections.MayNotConvene());
      if (limits && repeats) return refuse(sessionRejections.EmergencyIsFixed());
      if (council && (limits || !hasCouncil(charter.rules))) return refuse(councilRejections.NoCouncil({ kind }));
      const time = sessionTimesFor(command, limits ? after(now, limits.notice) : now, now);
      if (isRejection(time)) return refuse(time);
      // A session that has not opened blocks only its own convener from calling another. Otherwise someone could block
      // everyone by convening a session and then cancelling it.
      const another =
        limits && checkEmergencyInterval(state, { by: actor, ...time }, limits, ({ open, by }) => open || by === actor);
      if (another) return refuse(another);
      // Items that were copied from another session are new here.
      const items = command.items.map(({ words }) => ({ words }));
      const agenda = buildAgenda({ kind }, items, context, charter);
      if (isRejection(agenda)) return refuse(agenda);
      return accept({
        type: 'SessionConvened',
        data: {
          session: newId(),
          kind,
          by: actor,
          title,
          place,
          ...(reasons === undefined ? {} : { reasons }),
          ...time,
          agenda,
          ...(council && { council }),
          ...(repeats && { series: startSeries(repeats, { ...time, place }, charter.timeZone) }),
        },
      });
    },

    /** Only an ordinary session's agenda can change. An emergency session decides exactly what it was called for. */
    ReviseAgenda(command: ReviseAgenda, state, context: SessionContext): Decision<SessionEvent> {
      const { session: id } = command;
      const { dropped = [], actor } = context;
      return withChairedSession(state, id, context, (session, charter) => {
        if (session.kind === 'emergency') return refuse(sessionRejections.AgendaIsCalled());
        const { undecided } = proposalsAwaitingHands(id, dropped);
        if (undecided) return refuse(sessionRejections.AwaitsShowOfHands({ proposals: undecided }));
        const items = buildAgenda(session, command.items, context, charter);
        const agenda = isRejection(items) ? items : orderAgenda(items, command.order);
        if (isRejection(agenda)) return refuse(agenda);
        if (contentHash(agenda) === contentHash(session.agenda.map(withId)))
          return refuse(sessionRejections.AgendaUnchanged());
        const added = command.proposals.filter((one) => !session.agenda.some((item) => itemIdOf(item) === one));
        const news = rulesFor(session, charter.rules).roomVotes && added.length > 0 && { added };
        return accept({ type: 'AgendaRevised', data: { session: id, by: actor, agenda, ...news } });
      });
    },

    CallOffSession({ session: id, reason }: CallOffSession, state, context: SessionContext): Decision<SessionEvent> {
      const { actor, proposals } = context;
      return withChairedSession(state, id, context, (session) => {
        const { open, title, beginsAt, endsAt, series } = session;
        if (isSomeoneElsesEmergency(session, actor)) return refuse(sessionRejections.NotTheConvener());
        return open
          ? refuse(sessionRejections.SessionIsOpen())
          : accept({
              type: 'SessionCalledOff',
              data: {
                session: id,
                by: actor,
                reason,
                title,
                beginsAt,
                endsAt,
                ...proposalsAwaitingHands(id, proposals),
                ...(series && { repeats: true as const }),
              },
            });
      });
    },

    OpenSession({ session: id }: OpenSession, state, context: SessionContext): Decision<SessionEvent> {
      function open(session: Session, charter: CharterInForce): Decision<SessionEvent> {
        const { kind, beginsAt, endsAt } = session;
        if (session.open) return refuse(sessionRejections.SessionIsOpen());
        if (context.now < beginsAt) return refuse(sessionRejections.SessionNotBegun({ beginsAt }));
        if (context.now >= endsAt) return refuse(sessionRejections.NoSuchSession({ endsAt }));
        const limits = kind === 'emergency' ? emergencyRuleOf(charter) : undefined;
        const another = limits && checkEmergencyInterval(state, session, limits, (one) => one.open);
        if (another) return refuse(another);
        return accept({ type: 'SessionOpened', data: { session: id, by: context.actor } });
      }
      return withChairedSession(state, id, context, open, { orSecretary: true });
    },

    /** Closing ends a show of hands that is still to be counted, so a secretary cannot do that. */
    CloseSession({ session: id }: CloseSession, state, context: SessionContext): Decision<SessionEvent> {
      const { actor, membership, proposals } = context;
      function close(session: Session, charter: CharterInForce): Decision<SessionEvent> {
        if (isSomeoneElsesEmergency(session, actor)) return refuse(sessionRejections.NotTheConvener());
        if (!session.open) return refuse(sessionRejections.SessionNotOpen());
        if (proposalsAwaitingHands(id, proposals).undecided && !mayChair(session.kind, charter, membership))
          return refuse(sessionRejections.OnlyStewardClosesNow());
        return decideClose(session, proposals, { reason: 'Closed', by: actor });
      }
      return withChairedSession(state, id, context, close, { orSecretary: true });
    },

    EndSession({ session: id }: EndSession, state, { proposals, actor, now }: SessionContext): Decision<SessionEvent> {
      const session = findActiveSession(state, id);
      if (!session) return refuse(sessionRejections.NoSuchSession());
      if (actor !== SYSTEM_ACTOR || now < session.endsAt)
        return refuse(proposalRejections.NotYetDue({ due: session.endsAt }));
      return decideClose(session, proposals, { reason: session.open ? 'TimeOver' : 'NeverOpened' });
    },
  },
});

const dueAtEnd = ({ data }: { readonly data: Pick<Session, 'session' | 'endsAt'> }) => ({
  key: data.session,
  due: data.endsAt,
});

export const sessionEndProcess = process<SessionEvent>()({
  name: 'sessions-ending',
  version: 2,
  opens: { SessionConvened: dueAtEnd, SessionMoved: dueAtEnd },
  discharges: { SessionCalledOff: ({ data }) => data.session, SessionClosed: ({ data }) => data.session },
  run: ({ key }) => commandToRun<EndSession>('EndSession', { session: key }),
});
