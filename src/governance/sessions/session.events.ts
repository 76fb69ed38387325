// The events of council sessions, and the fold that tracks upcoming and open sessions. All sessions share one stream,
// because they are few and each emergency session must be checked against the previous one.
import { defined, describeEvents, ignoreUnknown, type Event, type Fold, type Instant, type Recorded } from '#kernel';
import { itemIdOf } from './agenda.ts';
import type { Series } from './series.ts';

export const SESSIONS_STREAM = 'sessions-self';

export const SESSION_KINDS = ['ordinary', 'emergency'] as const;
export type SessionKind = (typeof SESSION_KINDS)[number];

/** An agenda item: a proposal at the revision it had when the session was convened, or a free-text subject. */
export type AgendaItem = (
  | { readonly proposal: string; readonly textRevision: number }
  | {
      /** The subject to discuss. */
      readonly words: string;
      /** Id of the member who added it, and who can take it back. */
      readonly by?: string;
    }
) & {
  /** It stays the same when the item is reworded or moved. Versions before 1.1 gave none. */
  readonly id?: string;
};

/** The proposals that were still waiting for a session's show of hands when it ended. */
export type Undecided = { readonly undecided?: readonly string[] };

type Ended = Undecided & {
  /** Set if the session repeats, so that the following one is due to be convened. */
  readonly repeats?: true;
};

export type SessionEvent =
  | Event<
      'SessionConvened',
      {
        readonly session: string;
        readonly kind: SessionKind;
        readonly by: string;
        readonly title: string;
        readonly place: string;
        readonly reasons?: string;
        readonly beginsAt: Instant;
        readonly endsAt: Instant;
        readonly agenda: readonly AgendaItem[];
        /** Set if the council meets, and not the members. */
        readonly council?: true;
        /** Set if the session repeats. */
        readonly series?: Series;
        /** Id of the previous session of the series. The service convened this one, and `by` began the series. */
        readonly follows?: string;
        /** The id under which calendars were told of this date of the series. Unset before 1.4. */
        readonly calendarId?: string;
        /** How many sessions in a row before this one nobody attended or opened. */
        readonly missed?: number;
        /** Id of the member who takes the minutes of the series. */
        readonly secretary?: string;
      }
    >
  | Event<
      'SessionMoved',
      {
        readonly session: string;
        readonly by: string;
        readonly title: string;
        readonly place: string;
        readonly beginsAt: Instant;
        readonly endsAt: Instant;
        /** Set if the following sessions move too. */
        readonly series?: Series;
      }
    >
  /** No session follows this one. Without `by`, the series stopped because nobody came. */
  | Event<'RepeatingStopped', { readonly session: string; readonly by?: string }>
  | Event<
      'AgendaRevised',
      {
        readonly session: string;
        readonly by: string;
        readonly agenda: readonly AgendaItem[];
        /** Ids of the proposals that a steward added, if the charter has votes in the room. Members are told of them. */
        readonly added?: readonly string[];
      }
    >
  /** The event repeats the session's title and times, so that invitees can be told what was cancelled. */
  | Event<
      'SessionCalledOff',
      {
        readonly session: string;
        readonly by: string;
        readonly reason: string;
        readonly title: string;
        readonly beginsAt: Instant;
        readonly endsAt: Instant;
      } & Ended
    >
  | Event<
      'SecretaryNamed',
      {
        readonly session: string;
        readonly by: string;
        /** Id of the member who takes the minutes. Without it, they are left to those who chair. */
        readonly secretary?: string;
        /** Set if that also holds for the following sessions. */
        readonly following?: true;
      }
    >
  | Event<'SessionTitleCorrected', { readonly session: string; readonly by: string; readonly title: string }>
  /** A session that nobody opened was held after all, and gets minutes. */
  | Event<
      'MinutesBegunAfterwards',
      {
        readonly session: string;
        readonly by: string;
        /** The log position at which the session was due to begin. */
        readonly began: number;
      }
    >
  | Event<'SessionOpened', { readonly session: string; readonly by: string }>
  /**
   * `NeverOpened` means that the end time passed before anyone opened it. `idle` marks an emergency session that held
   * no vote.
   */
  | Event<
      'SessionClosed',
      {
        readonly session: string;
        readonly reason: 'Closed' | 'TimeOver' | 'NeverOpened';
        readonly by?: string;
        readonly idle?: true;
      } & Ended
    >;

export const sessionReaders = ({ session }: { readonly session: string }) => [{ decision: session }];

export const sessionEvents = describeEvents<SessionEvent>({
  SessionConvened: { wire: 'governance.session-convened.v1', visibility: sessionReaders },
  AgendaRevised: { wire: 'governance.agenda-revised.v1', visibility: sessionReaders },
  SessionCalledOff: { wire: 'governance.session-called-off.v1', visibility: sessionReaders },
  SessionOpened: { wire: 'governance.session-opened.v1', visibility: sessionReaders },
  SessionMoved: { wire: 'governance.session-moved.v1', visibility: sessionReaders },
  RepeatingStopped: { wire: 'governance.repeating-stopped.v1', visibility: sessionReaders },
  SecretaryNamed: { wire: 'governance.secretary-named.v1', visibility: sessionReaders },
  SessionTitleCorrected: { wire: 'governance.session-title-corrected.v1', visibility: sessionReaders },
  MinutesBegunAfterwards: { wire: 'governance.minutes-begun-afterwards.v1', visibility: sessionReaders },
  SessionClosed: { wire: 'governance.session-closed.v1', visibility: sessionReaders },
});

export interface Session {
  readonly session: string;
  readonly kind: SessionKind;
  readonly by: string;
  readonly title: string;
  readonly place: string;
  readonly beginsAt: Instant;
  readonly endsAt: Instant;
  readonly agenda: readonly AgendaItem[];
  /** What was taken off the agenda since the opening. An item that is put back is the same item. */
  readonly takenOff?: readonly AgendaItem[];
  readonly open: boolean;
  readonly council?: true;
  readonly secretary?: string | undefined;
  /** Who takes the minutes of the following sessions. */
  readonly regularSecretary?: string | undefined;
  readonly follows?: string;
  readonly calendarId?: string;
  readonly series?: Series | undefined;
  /** How many sessions in a row before this one nobody attended or opened. */
  readonly missed?: number;
}

interface EndedSession extends Session {
  /** The log position at which it ended. */
  readonly position: number;
  readonly wasCalledOff: boolean;
}

export interface Sessions {
  /** The upcoming and open sessions, in the order they were convened. */
  readonly present: readonly Session[];
  /** The repeating sessions that have ended, until the following one is convened. */
  readonly ended?: readonly EndedSession[];
  /** When the last completed emergency session began. */
  readonly lastEmergency?: Instant;
  /**
   * For each convener, the start of their last emergency session that held no vote. Such a session delays only that
   * convener's next emergency session.
   */
  readonly idle?: Readonly<Record<string, Instant>>;
}

const change = (state: Sessions, id: string, patch: Partial<Session>): Sessions => ({
  ...state,
  present: state.present.map((one) => (one.session === id ? { ...one, ...patch } : one)),
});

const forgetEnded = (state: Sessions, id: string | undefined): Sessions =>
  state.ended ? { ...state, ended: state.ended.filter(({ session }) => session !== id) } : state;

type EndEvent = Recorded<Extract<SessionEvent, { type: 'SessionClosed' | 'SessionCalledOff' }>>;

function end(state: Sessions, event: EndEvent): Sessions {
  const { session: id } = event.data;
  const over = findActiveSession(state, id);
  const others = { ...state, present: state.present.filter(({ session }) => session !== id) };
  const wasCalledOff = event.type === 'SessionCalledOff';
  if (over?.series)
    return { ...others, ended: [...(state.ended ?? []), { ...over, position: event.position, wasCalledOff }] };
  if (wasCalledOff || !over?.open || over.kind === 'ordinary') return others;
  return event.data.idle
    ? { ...others, idle: { ...state.idle, [over.by]: over.beginsAt } }
    : { ...others, lastEmergency: over.beginsAt };
}

function reviseAgenda(state: Sessions, id: string, agenda: readonly AgendaItem[]): Sessions {
  const session = findActiveSession(state, id);
  if (!session?.open) return change(state, id, { agenda });
  const kept = new Set(agenda.map(itemIdOf));
  const takenOff = [...session.agenda, ...(session.takenOff ?? [])].filter((item) => !kept.has(itemIdOf(item)));
  return change(state, id, { agenda, takenOff });
}

function evolve(state: Sessions, event: Recorded<SessionEvent>): Sessions {
  const { session } = event.data;
  switch (event.type) {
    case 'SessionConvened': {
      const { kind, by, title, place, beginsAt, endsAt, agenda, series, follows, missed, secretary, council } =
        event.data;
      const convened = {
        session,
        kind,
        by,
        title,
        place,
        beginsAt,
        endsAt,
        agenda,
        open: false,
        ...defined({ council }),
      };
      const repeated = defined({
        series,
        follows,
        calendarId: event.data.calendarId,
        missed,
        secretary,
        regularSecretary: secretary,
      });
      return { ...forgetEnded(state, follows), present: [...state.present, { ...convened, ...repeated }] };
    }
    case 'SessionMoved': {
      const { place, beginsAt, endsAt, series } = event.data;
      return change(state, session, { place, beginsAt, endsAt, ...defined({ series }) });
    }
    case 'RepeatingStopped':
      return change(forgetEnded(state, session), session, { series: undefined });
    case 'AgendaRevised':
      return reviseAgenda(state, session, event.data.agenda);
    case 'SecretaryNamed': {
      const { secretary, following } = event.data;
      return change(state, session, { secretary, ...(following && { regularSecretary: secretary }) });
    }
    case 'SessionTitleCorrected':
      return change(state, session, { title: event.data.title });
    case 'MinutesBegunAfterwards':
      return { ...state, present: state.present.map((one) => (one.follows === session ? { ...one, missed: 0 } : one)) };
    case 'SessionOpened':
      return change(state, session, { open: true });
    case 'SessionCalledOff':
    case 'SessionClosed':
      return end(state, event);
    // Earlier versions wrote notes to this stream too.
    default:
      return ignoreUnknown(state, event);
  }
}

export const sessions: Fold<SessionEvent, Sessions> = { name: 'sessions', initial: { present: [] }, evolve };

export const findActiveSession = ({ present }: Sessions, id: string): Session | undefined =>
  present.find(({ session }) => session === id);
