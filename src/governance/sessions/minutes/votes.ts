// What minutes say about a proposal: its title at the meeting, and its votes.
import { defined, type Recorded } from '#kernel';
import { inMood, withoutNames, type Mood } from '../../proposal-state/generated-titles.ts';
import { accuses, hasSameClauses, type ProposedText } from '../../proposal-state/measure.ts';
import type { ProposalEvent } from '../../proposal-state/proposal.events.ts';
import type { ClosedPrivacy } from '../../proposal-state/privacy.ts';
import {
  evolveTableVote,
  type TableVote,
  type TableVoteEvent,
  isTableVoteEvent,
} from '../../proposal-state/table-vote.ts';
import type { Edition } from './minutes.events.ts';
import { spanOf, type MinutesText, type Stamp } from './text.ts';

const MINUTED_EVENTS = [
  'ProposalFrozen',
  'ProposalReturned',
  'VotingExtended',
  'ProposalCertified',
  'ProposalEnacted',
  'EnactmentFailed',
  'ProposalNeedsRebase',
  'ProposalSuperseded',
  'ProposalExpired',
  'ProposalAnnulled',
  'ProposalVetoed',
  'VetoUpheld',
  'ProposalWithdrawn',
] as const;

export type MinutedEvent = Extract<ProposalEvent, { type: (typeof MINUTED_EVENTS)[number] }>;

/** What is not worth telling of the time before the meeting. */
const PROCEDURE: readonly MinutedEvent['type'][] = ['ProposalFrozen', 'VotingExtended', 'ProposalReturned'];

export interface Wording extends Pick<ProposedText, 'title' | 'prose' | 'measure'> {
  readonly isRenewal?: true;
  /** Set if only members may read it. */
  readonly isAccusation?: true;
}

export interface Entry extends Stamp {
  readonly what: MinutedEvent;
}

export interface MinutedVote {
  readonly proposal: string;
  /** The text that was put to the vote. */
  readonly wording: Wording;
  /** The log positions of its freeze, and of the proposal's next one, if any. */
  readonly span: readonly [from: number, to?: number];
  /** Unset if its ballots were open. */
  readonly privacy?: ClosedPrivacy;
  /** Set if this session started it, to be decided in the room. */
  readonly isInRoom?: true;
  readonly edition: Edition;
  /** Set if the council took it at this meeting's table: its record, as it stood when the minutes were approved. */
  readonly table?: TableVote;
  readonly entries: readonly Entry[];
  /** What followed, and is no part of the minutes. */
  readonly later: readonly Entry[];
}

type Happened = Recorded<ProposalEvent | TableVoteEvent>;
export type History = readonly Happened[];

/** Other withdrawals are left out, because minutes have been approved without them. */
const isMinuted = (event: Happened): event is Recorded<MinutedEvent> =>
  event.type === 'ProposalWithdrawn' ? event.data.inRoom === true : MINUTED_EVENTS.some((type) => type === event.type);

const isWording = (event: Happened) =>
  event.type === 'ProposalDrafted' || event.type === 'ProposalRevised' || event.type === 'ProposalRebased';

/** Whether minutes are built from this event. */
export const concernsMinutes = (event: Happened): boolean =>
  ['ProposalAdmitted', ...MINUTED_EVENTS].includes(event.type) || isTableVoteEvent(event) || isWording(event);

/** Whether the text that was admitted, or any later one, would expel or recall somebody. */
function hasAccused(history: History): boolean {
  const admitted = history.find(({ type }) => type === 'ProposalAdmitted')?.position ?? Infinity;
  const wordings = history.filter(isWording);
  return wordings
    .slice(wordings.findLastIndex(({ position }) => position < admitted))
    .some(({ data }) => accuses(data.measure));
}

/** A title about a person says that it is done only if it was when the minutes were approved. Before edition 6, it always did. */
function moodOf({ edition, approved }: MinutesText, history: History): Mood {
  const last = history
    .filter(({ position }) => position <= (approved?.position ?? Infinity))
    .findLast(({ type }) => type === 'ProposalEnacted' || type === 'ProposalAnnulled');
  return edition < 6 || last?.type === 'ProposalEnacted' ? 'done' : 'proposed';
}

export function wordingAt(text: MinutesText, history: History, position: number): Wording | undefined {
  const wordings = history.filter(isWording).filter((event) => event.position <= position);
  const [first] = wordings;
  const last = wordings.at(-1);
  if (!last) return undefined;
  const { title, prose, measure } = last.data;
  const isRenewal =
    first?.type === 'ProposalDrafted' && first.data.renews && hasSameClauses(first.data.measure, measure);
  const isAccusation = hasAccused(history);
  return {
    ...inMood(withoutNames({ title, prose, measure }), moodOf(text, history)),
    ...(isRenewal && { isRenewal }),
    ...(isAccusation && { isAccusation }),
  };
}

/** Whether the wording at `position` had become public by `upTo`. One that was replaced before admission never does. */
export function wasPublic(history: History, position: number, upTo: number): boolean {
  const admitted = history.find(({ type }) => type === 'ProposalAdmitted')?.position ?? Infinity;
  const isReplaced = history.some((one) => isWording(one) && one.position > position && one.position < admitted);
  return admitted < upTo && !isReplaced;
}

/** Each round of voting, from its freeze until the next. */
function splitIntoRounds(history: History): Recorded<MinutedEvent>[][] {
  const rounds: Recorded<MinutedEvent>[][] = [];
  for (const event of history.filter(isMinuted))
    if (event.type === 'ProposalFrozen') rounds.push([event]);
    else rounds.at(-1)?.push(event);
  return rounds;
}

const toEntry = ({ position, time, type, data }: Recorded<MinutedEvent>): Entry => ({
  position,
  time,
  what: { type, data } as MinutedEvent,
});

/** The record that a vote was counted from, with what councillors said of it up to a log position. */
function readTableVote(history: History, frozen: Recorded<MinutedEvent>, upTo: number): TableVote | undefined {
  if (!('atTable' in frozen.data)) return undefined;
  const events = history.filter(isTableVoteEvent).filter(({ position }) => position <= upTo);
  const round = events.findLast(({ position }) => position < frozen.position)?.data.round;
  return events.filter(({ data }) => data.round === round).reduce<TableVote | undefined>(evolveTableVote, undefined);
}

/**
 * The votes that the session held, those that ended while it was open and, for a proposal on its agenda, the last one
 * called before its end. The minutes follow the session's own votes until they are approved.
 */
export function listVotes(text: MinutesText, proposal: string, history: History, isOnAgenda: boolean): MinutedVote[] {
  const [from, to] = spanOf(text);
  const isAtOwnTable = ({ data }: Recorded<MinutedEvent>): boolean =>
    'room' in data && data.atTable === true && data.room === text.session;
  const rounds = splitIntoRounds(history).filter(
    ([frozen]) => frozen && (frozen.position <= to || isAtOwnTable(frozen)),
  );
  return rounds.flatMap((round) => {
    const [frozen] = round;
    const wording = frozen && wordingAt(text, history, frozen.position);
    if (frozen?.type !== 'ProposalFrozen' || !wording) return [];
    const isOwn = (frozen.data.emergency?.session ?? frozen.data.meeting ?? frozen.data.room) === text.session;
    const isDecidedMeanwhile = round.some(
      ({ type, position }) => type === 'ProposalCertified' && position > from && position <= to,
    );
    // Another meeting's vote may merely have been confirmed during this one.
    if (frozen.data.atTable && !isOwn) return [];
    if (!isOwn && !isDecidedMeanwhile && !(isOnAgenda && round === rounds.at(-1))) return [];
    const last = isOwn ? (text.approved?.position ?? Infinity) : to;
    const told = round.filter(({ type, position }) => position > from || !PROCEDURE.includes(type)).map(toEntry);
    const entries = told.filter(({ position }) => position <= last);
    const next = history.find(({ type, position }) => type === 'ProposalFrozen' && position > frozen.position);
    const span: MinutedVote['span'] = next ? [frozen.position, next.position] : [frozen.position];
    const { privacy, room } = frozen.data;
    const terms = {
      edition: text.edition,
      ...defined({ privacy, table: readTableVote(history, frozen, last) }),
      ...(room === text.session && { isInRoom: true as const }),
    };
    return { proposal, wording, span, ...terms, entries, later: told.slice(entries.length) };
  });
}

/** The results that the minutes themselves report. An override of a veto gives a vote a second one. */
export const listResults = ({ entries }: MinutedVote) =>
  entries.flatMap(({ what, ...stamp }) =>
    what.type === 'ProposalCertified' ? { ...stamp, certificate: what.data } : [],
  );
