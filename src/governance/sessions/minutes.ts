// Minutes: what the log says happened at a session, from its opening to its close; and what became of the votes that it opened.
import { contentHash, type Event, type Recorded } from '#kernel';
import type { Inquiry, WholeLog } from '#runtime';
import { withoutNames } from '../deliberation/generated-titles.ts';
import type { PollingEvent } from '../polling/polling.events.ts';
import type { ProposalEvent } from '../proposals/proposal.events.ts';
import { proposal as proposalFold, proposalStream } from '../proposals/proposal.ts';
import { presentAt, type PresenceEvent } from './present.ts';
import { SESSIONS_STREAM, type AgendaItem, type SessionEvent } from './session.events.ts';

/** Something that was done, where it stands in the log, and when (ms). */
export interface Entry {
  readonly position: number;
  readonly time: number;
  readonly what: Deed;
}

/** What of a proposal's events minutes tell; everybody may read each of them. */
const HANDLED = [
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
/** After these there is nothing more to tell of a vote. */
const ENDS: readonly Deed['type'][] = [
  'ProposalEnacted',
  'EnactmentFailed',
  'ProposalNeedsRebase',
  'ProposalReturned',
  'ProposalSuperseded',
  'ProposalExpired',
];

export type Deed = Extract<ProposalEvent, { type: (typeof HANDLED)[number] }>;

export interface Handled {
  readonly proposal: string;
  readonly title: string;
  readonly entries: readonly Entry[];
}

type At = Pick<Entry, 'position' | 'time'>;

/** What came of an item, as it was noted last. */
export interface Note extends At {
  readonly item: AgendaItem;
  readonly note: string;
}

export interface Minutes {
  readonly opened: At & { readonly by: string };
  /** Absent: it is still open. */
  readonly closed?: At & { readonly by?: string };
  /** PersonIds of who was there, at any time of it. */
  readonly present: readonly string[];
  readonly agenda: readonly AgendaItem[];
  readonly notes: readonly Note[];
  readonly handled: readonly Handled[];
}

const placeOf = ({ position, time }: Recorded): At => ({ position, time });

/** When the session was opened and closed, and what was on its agenda. */
function courseOf(log: WholeLog, id: string) {
  interface Course {
    readonly agenda: readonly AgendaItem[];
    readonly notes: readonly Note[];
    readonly opened?: Minutes['opened'];
    readonly closed?: NonNullable<Minutes['closed']>;
    /** Proposals that still waited for its show of hands when it closed. */
    readonly undecided?: readonly string[] | undefined;
  }
  const evolve = (state: Course, event: Recorded<SessionEvent>): Course => {
    if (event.data.session !== id) return state;
    if (event.type === 'SessionConvened' || event.type === 'AgendaRevised')
      return { ...state, agenda: event.data.agenda };
    if (event.type === 'ItemNoted') {
      const { item, note } = event.data;
      return {
        ...state,
        notes: [
          ...state.notes.filter((one) => contentHash(one.item) !== contentHash(item)),
          { ...placeOf(event), item, note },
        ],
      };
    }
    if (event.type === 'SessionOpened') return { ...state, opened: { ...placeOf(event), by: event.data.by } };
    return event.type === 'SessionClosed'
      ? {
          ...state,
          undecided: event.data.undecided,
          closed: { ...placeOf(event), ...(event.data.by === undefined ? {} : { by: event.data.by }) },
        }
      : state;
  };
  return log.fold<SessionEvent, Course>(
    { name: 'course', initial: { agenda: [], notes: [] }, evolve },
    SESSIONS_STREAM,
  );
}

/** Who was there when it opened, and who came later. */
function attendance(log: WholeLog, session: string, from: number, upTo: number): string[] {
  const present = new Set(presentAt(session, from, log));
  for (const { type, data } of log.events<PresenceEvent>(['CheckedIn', 'MarkedPresent', 'MarkedAbsent'], from, upTo)) {
    if (data.session !== session) continue;
    if (type === 'MarkedAbsent') present.delete(data.person);
    else present.add(data.person);
  }
  return [...present].toSorted();
}

/** Proposals whose hands were counted at the session. */
const countedAt = (log: WholeLog, session: string, from: number, upTo: number): string[] =>
  [...log.events<PollingEvent>(['BatchAgreed'], from, upTo)].flatMap(({ type, data }) =>
    type === 'BatchAgreed' && data.hands?.session === session ? data.proposal : [],
  );

/** undefined where the session has not been opened. */
export const minutes: Inquiry<{ readonly session: string }, Minutes | undefined> = {
  name: 'minutes',
  answer(log, { session }) {
    const { agenda, notes, opened, closed, undecided = [] } = courseOf(log, session);
    if (!opened) return undefined;
    const upTo = closed?.position ?? Infinity;
    const [entries, voted] = [
      new Map<string, Entry[]>(),
      new Set([...undecided, ...countedAt(log, session, opened.position, upTo)]),
    ];
    for (const event of log.events<Event & Deed>(HANDLED, opened.position, Infinity) as Iterable<Recorded<Deed>>) {
      const { position, time, type, data } = event;
      if (position > upTo && voted.size === 0) break;
      // What ends before it was admitted was nobody's but its proposer's.
      if (type === 'ProposalExpired' && !data.admitted) continue;
      const { proposal } = data;
      if (type === 'ProposalFrozen' && position <= upTo && data.emergency?.session === session) voted.add(proposal);
      // A vote that the session has opened may come to its end after it.
      if (position > upTo && !voted.has(proposal)) continue;
      entries.set(proposal, [...(entries.get(proposal) ?? []), { position, time, what: { type, data } as Deed }]);
      const isOver = type === 'ProposalCertified' ? data.outcome !== 'passed' : ENDS.includes(type);
      if (isOver) voted.delete(proposal);
    }
    const handled = [...entries].map(([proposal, told]): Handled => {
      const state = log.fold(proposalFold, proposalStream(proposal));
      return { proposal, title: state.status === 'absent' ? '' : withoutNames(state.text).title, entries: told };
    });
    return {
      opened,
      ...(closed ? { closed } : {}),
      agenda,
      notes,
      present: attendance(log, session, opened.position, upTo),
      handled,
    };
  },
};
