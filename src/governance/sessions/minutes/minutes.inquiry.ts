// Builds a session's minutes from the log: what happened while it was open, and the outcome of the votes that it
// started.
import { contentHash, type Recorded } from '#kernel';
import type { Inquiry, WholeLog } from '#runtime';
import { withoutNames } from '../../proposal-state/generated-titles.ts';
import type { PollingEvent } from '../../paper-votes/paper-votes.events.ts';
import type { ProposalEvent } from '../../proposal-state/proposal.events.ts';
import { proposalFold, proposalStream } from '../../proposal-state/proposal.ts';
import { readAttendeesAt, type PresenceEvent } from '../../voting/presence.ts';
import { SESSIONS_STREAM, type AgendaItem, type SessionEvent } from '../session.events.ts';
import { minutesStream, type MinutesEvent } from './minutes.events.ts';

/** One event in the minutes, with its log position and its time in milliseconds. */
export interface Entry {
  readonly position: number;
  readonly time: number;
  readonly what: MinutedEvent;
}

/** The proposal events that appear in the minutes. */
const MINUTED_EVENTS = [
  'ProposalAdmitted',
  'ProposalFrozen',
  'ProposalReturned',
  'VotingExtended',
  'ProposalCertified',
  'ProposalEnacted',
  'EnactmentFailed',
  'ProposalNeedsRebase',
  'ProposalSuperseded',
  'ProposalExpired',
] as const;
/** After one of these events, the minutes record nothing more about a vote. */
const FINAL_EVENTS: readonly MinutedEvent['type'][] = [
  'ProposalEnacted',
  'EnactmentFailed',
  'ProposalNeedsRebase',
  'ProposalReturned',
  'ProposalSuperseded',
  'ProposalExpired',
];

export type MinutedEvent = Extract<ProposalEvent, { type: (typeof MINUTED_EVENTS)[number] }>;

export interface MinutedProposal {
  readonly proposal: string;
  readonly title: string;
  readonly entries: readonly Entry[];
}

type At = Pick<Entry, 'position' | 'time'>;

/** The latest note on an agenda item's outcome. */
interface Note extends At {
  readonly item: AgendaItem;
  readonly note: string;
}

export interface Minutes {
  readonly opened: At & { readonly by: string };
  /** Unset while the session is still open. */
  readonly closed?: At & { readonly by?: string };
  /** The PersonIds of everyone who attended at any point. */
  readonly present: readonly string[];
  readonly agenda: readonly AgendaItem[];
  readonly notes: readonly Note[];
  readonly handled: readonly MinutedProposal[];
}

const positionAndTimeOf = ({ position, time }: Recorded): At => ({ position, time });

/** When the session was opened and closed, and what was on its agenda. */
function readSessionHistory(log: WholeLog, id: string) {
  interface Course {
    readonly agenda: readonly AgendaItem[];
    readonly notes: readonly Note[];
    readonly opened?: Minutes['opened'];
    readonly closed?: NonNullable<Minutes['closed']>;
    /** The proposals that were still waiting for a show of hands when the session closed. */
    readonly undecided?: readonly string[] | undefined;
  }
  const evolve = (state: Course, event: Recorded<SessionEvent | MinutesEvent>): Course => {
    if (event.data.session !== id) return state;
    if (event.type === 'SessionConvened' || event.type === 'AgendaRevised')
      return { ...state, agenda: event.data.agenda };
    if (event.type === 'ItemNoted') {
      const { item, note } = event.data;
      return {
        ...state,
        notes: [
          ...state.notes.filter((one) => contentHash(one.item) !== contentHash(item)),
          { ...positionAndTimeOf(event), item, note },
        ],
      };
    }
    if (event.type === 'SessionOpened') return { ...state, opened: { ...positionAndTimeOf(event), by: event.data.by } };
    return event.type === 'SessionClosed'
      ? {
          ...state,
          undecided: event.data.undecided,
          closed: { ...positionAndTimeOf(event), ...(event.data.by === undefined ? {} : { by: event.data.by }) },
        }
      : state;
  };
  const course = { name: 'course', initial: { agenda: [], notes: [] }, evolve };
  // Earlier versions wrote notes to the stream of sessions.
  return log.fold({ ...course, initial: log.fold<SessionEvent, Course>(course, SESSIONS_STREAM) }, minutesStream(id));
}

/** Everyone who was present at the opening or arrived later. */
function readAttendees(log: WholeLog, session: string, from: number, upTo: number): string[] {
  const present = new Set(readAttendeesAt(session, from, log));
  for (const { type, data } of log.events<PresenceEvent>(['CheckedIn', 'MarkedPresent', 'MarkedAbsent'], from, upTo)) {
    if (data.session !== session) continue;
    if (type === 'MarkedAbsent') present.delete(data.person);
    else present.add(data.person);
  }
  return [...present].toSorted();
}

/** The proposals on which a show of hands was counted at the session. */
const proposalsCountedByHands = (log: WholeLog, session: string, from: number, upTo: number): string[] =>
  [...log.events<PollingEvent>(['BatchAgreed'], from, upTo)].flatMap(({ type, data }) =>
    type === 'BatchAgreed' && data.hands?.session === session ? data.proposal : [],
  );

/** Builds a session's minutes. Returns undefined if the session has not been opened. */
export const minutesInquiry: Inquiry<{ readonly session: string }, Minutes | undefined> = {
  name: 'minutes',
  answer(log, { session }) {
    const { agenda, notes, opened, closed, undecided = [] } = readSessionHistory(log, session);
    if (!opened) return undefined;
    const upTo = closed?.position ?? Infinity;
    const [entries, voted] = [
      new Map<string, Entry[]>(),
      new Set([...undecided, ...proposalsCountedByHands(log, session, opened.position, upTo)]),
    ];
    for (const event of log.events<MinutedEvent>(MINUTED_EVENTS, opened.position, Infinity)) {
      const { position, time, type, data } = event;
      if (position > upTo && voted.size === 0) break;
      // Skip proposals that expired before admission, as they were never public.
      if (type === 'ProposalExpired' && !data.admitted) continue;
      const { proposal } = data;
      if (type === 'ProposalFrozen' && position <= upTo && data.emergency?.session === session) voted.add(proposal);
      // A vote that the session started may end after the session has closed.
      if (position > upTo && !voted.has(proposal)) continue;
      entries.set(proposal, [
        ...(entries.get(proposal) ?? []),
        { position, time, what: { type, data } as MinutedEvent },
      ]);
      const isOver = type === 'ProposalCertified' ? data.outcome !== 'passed' : FINAL_EVENTS.includes(type);
      if (isOver) voted.delete(proposal);
    }
    const handled = [...entries].map(([proposal, told]): MinutedProposal => {
      const state = log.fold(proposalFold, proposalStream(proposal));
      return { proposal, title: state.status === 'absent' ? '' : withoutNames(state.text).title, entries: told };
    });
    return {
      opened,
      ...(closed ? { closed } : {}),
      agenda,
      notes,
      present: readAttendees(log, session, opened.position, upTo),
      handled,
    };
  },
};
