// The events of council sessions, and the fold that tracks upcoming and open sessions. All sessions share one stream,
// because they are few and each emergency session must be checked against the previous one.
import { describeEvents, type Event, type Fold, type Instant, type Recorded } from '#kernel';

export const SESSIONS_STREAM = 'sessions-self';

export const SESSION_KINDS = ['ordinary', 'emergency'] as const;
export type SessionKind = (typeof SESSION_KINDS)[number];

/** An agenda item: a proposal at the revision it had when the session was convened, or a free-text subject. */
export type AgendaItem =
  | { readonly proposal: string; readonly textRevision: number }
  | {
      /** The subject to discuss. */
      readonly words: string;
    };

/** The proposals that were still waiting for a session's show of hands when it ended. */
export type Undecided = { readonly undecided?: readonly string[] };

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
      }
    >
  | Event<'AgendaRevised', { readonly session: string; readonly by: string; readonly agenda: readonly AgendaItem[] }>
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
      } & Undecided
    >
  | Event<'SessionOpened', { readonly session: string; readonly by: string }>
  /** The outcome of an agenda item. A later note replaces an earlier one. */
  | Event<
      'ItemNoted',
      { readonly session: string; readonly by: string; readonly item: AgendaItem; readonly note: string }
    >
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
      } & Undecided
    >;

const sessionReaders = ({ session }: { readonly session: string }) => [{ decision: session }];

export const sessionEvents = describeEvents<SessionEvent>({
  SessionConvened: { wire: 'governance.session-convened.v1', visibility: sessionReaders },
  AgendaRevised: { wire: 'governance.agenda-revised.v1', visibility: sessionReaders },
  SessionCalledOff: { wire: 'governance.session-called-off.v1', visibility: sessionReaders },
  SessionOpened: { wire: 'governance.session-opened.v1', visibility: sessionReaders },
  ItemNoted: { wire: 'governance.item-noted.v1', visibility: sessionReaders },
  SessionClosed: { wire: 'governance.session-closed.v1', visibility: sessionReaders },
});

export interface Session {
  readonly session: string;
  readonly kind: SessionKind;
  readonly by: string;
  readonly title: string;
  readonly beginsAt: Instant;
  readonly endsAt: Instant;
  readonly agenda: readonly AgendaItem[];
  readonly open: boolean;
}

export interface Sessions {
  /** The upcoming and open sessions, in the order they were convened. */
  readonly present: readonly Session[];
  /** When the last completed emergency session began. */
  readonly lastEmergency?: Instant;
  /**
   * For each convener, the start of their last emergency session that held no vote. Such a session delays only that
   * convener's next emergency session.
   */
  readonly idle?: Readonly<Record<string, Instant>>;
}

function evolve(state: Sessions, event: Recorded<SessionEvent>): Sessions {
  if (event.type === 'SessionConvened') {
    const { session, kind, by, title, beginsAt, endsAt, agenda } = event.data;
    return {
      ...state,
      present: [...state.present, { session, kind, by, title, beginsAt, endsAt, agenda, open: false }],
    };
  }
  if (event.type === 'ItemNoted') return state;
  const { session: id } = event.data;
  if (event.type === 'AgendaRevised') {
    const { agenda } = event.data;
    return { ...state, present: state.present.map((one) => (one.session === id ? { ...one, agenda } : one)) };
  }
  if (event.type === 'SessionOpened')
    return { ...state, present: state.present.map((one) => (one.session === id ? { ...one, open: true } : one)) };
  const over = findActiveSession(state, id);
  const others = { ...state, present: state.present.filter(({ session }) => session !== id) };
  if (event.type === 'SessionCalledOff' || !over?.open || over.kind === 'ordinary') return others;
  return event.data.idle
    ? { ...others, idle: { ...state.idle, [over.by]: over.beginsAt } }
    : { ...others, lastEmergency: over.beginsAt };
}

export const sessions: Fold<SessionEvent, Sessions> = { name: 'sessions', initial: { present: [] }, evolve };

export const findActiveSession = ({ present }: Sessions, id: string): Session | undefined =>
  present.find(({ session }) => session === id);
