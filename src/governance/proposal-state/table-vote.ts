// A vote that the council took round a table, as somebody recorded it afterwards. Its events are in the proposal's
// stream. Deciders, the view and minutes all read them through `evolveTableVote`.
import { councilMajorityOf } from '#community';
import { type Event, type Fold, type Instant, type Recorded, describeEvents, ignoreUnknown } from '#kernel';
import { isChoice } from './choice.ts';
import type { ProposalState } from './machine.ts';

export const TABLE_MARKS = ['yes', 'no', 'abstain', 'stepped-out', 'absent'] as const;
export type TableMark = (typeof TABLE_MARKS)[number];

/** How one councillor is recorded. */
export interface CouncillorVote {
  /** The councillor’s id. */
  readonly person: string;
  /** How they voted, or why they did not. */
  readonly vote: TableMark;
}

interface OnRecord {
  readonly proposal: string;
  /** The round of voting that the record is for, from 1. */
  readonly round: number;
  readonly by: string;
}

export type TableVoteEvent =
  /** A steward or the secretary recorded how the council voted at a meeting. It replaces a record that still waits. */
  | Event<
      'CouncilVoteRecorded',
      OnRecord & {
        /** The record’s id. */
        readonly record: string;
        readonly session: string;
        /** Id of the agenda item that the vote was taken under. */
        readonly item?: string;
        /** When that meeting began. */
        readonly heldAt: Instant;
        readonly textRevision: number;
        /** One for each councillor who was in office when the meeting began, sorted by id. */
        readonly votes: readonly CouncillorVote[];
        /** The council when this record was made, if it was no longer the one that met. */
        readonly inOffice?: readonly string[];
      }
    >
  /** A councillor confirmed their own mark. */
  | Event<
      'CouncilVoteConfirmed',
      OnRecord & {
        /** Whether the confirmed marks now decide the vote. Before 2.0 this was unset, and the second witness counted. */
        readonly settles?: boolean;
      }
    >
  /** A councillor said that the record is wrong about them. */
  | Event<
      'CouncilVoteDisowned',
      OnRecord & {
        /** Set if the record no longer stands. Since 2.0, that can only happen before its count. */
        readonly overturns?: true;
      }
    >
  /** Whoever recorded the vote took it back. */
  | Event<'CouncilVoteTakenBack', OnRecord>;

export const tableVoteEvents = describeEvents<TableVoteEvent>({
  CouncilVoteRecorded: { wire: 'governance.council-vote-recorded.v1', visibility: 'community' },
  CouncilVoteConfirmed: { wire: 'governance.council-vote-confirmed.v1', visibility: 'community' },
  CouncilVoteDisowned: { wire: 'governance.council-vote-disowned.v1', visibility: 'community' },
  CouncilVoteTakenBack: { wire: 'governance.council-vote-taken-back.v1', visibility: 'community' },
});

export const isTableVoteEvent = (event: Recorded): event is Recorded<TableVoteEvent> =>
  Object.hasOwn(tableVoteEvents, event.type);

export const TABLE_VOTE_STATES = ['waiting', 'counted', 'disowned', 'taken-back'] as const;
export type TableVoteState = (typeof TABLE_VOTE_STATES)[number];

export interface TableVote {
  readonly proposal: string;
  readonly round: number;
  readonly record: string;
  readonly session: string;
  readonly item: string | null;
  readonly heldAt: Instant;
  readonly textRevision: number;
  readonly state: TableVoteState;
  readonly recordedBy: string;
  readonly votes: readonly CouncillorVote[];
  /** The council when the record was made. */
  readonly inOffice: readonly string[];
  /** The councillors who have confirmed their own marks, in the order in which they did. */
  readonly witnesses: readonly string[];
  /** Whether it was counted before 2.0, when any two who took part could vouch for all. */
  readonly restsOnTwo: boolean;
  readonly disownedBy: readonly string[];
}

/** Nobody decides alone, even where one mark would settle a vote. */
export const MIN_WITNESSES = 2;

/** A vote can be recorded and confirmed for this long after its meeting began. */
export const TIME_TO_RECORD = { days: 30 };

export const markOf = ({ votes }: Pick<TableVote, 'votes'>, person: string | undefined): TableMark | undefined =>
  votes.find((one) => one.person === person)?.vote;

export const tookPart = (table: Pick<TableVote, 'votes'>, person: string | undefined): boolean =>
  isChoice(markOf(table, person));

/** Nobody, once the record was overturned or taken back. */
export const listPresent = ({ votes, state }: TableVote): string[] =>
  state === 'waiting' || state === 'counted'
    ? votes.flatMap(({ person, vote }) => (vote === 'absent' ? [] : person))
    : [];

/** Whom a meeting's records show as present. Not those who have disowned one of them. */
export const listPresentByRecords = (records: readonly TableVote[]): string[] =>
  records.flatMap(listPresent).filter((person) => !records.some(({ disownedBy }) => disownedBy.includes(person)));

/** Those who have confirmed that they were there, whatever they say of another record. */
export const listPresentByOwnWord = (records: readonly TableVote[]): string[] =>
  records.flatMap((table) =>
    listPresent(table).filter((person) => table.witnesses.includes(person) && !table.disownedBy.includes(person)),
  );

/** The councillors under each mark. Those who disowned theirs are listed apart, after the others. */
export const groupByMark = ({ votes, disownedBy }: Pick<TableVote, 'votes' | 'disownedBy'>) =>
  [false, true].flatMap((isDisowned) =>
    TABLE_MARKS.flatMap((mark) => {
      const marked = votes.filter(({ person, vote }) => vote === mark && disownedBy.includes(person) === isDisowned);
      return marked.length > 0 ? { mark, isDisowned, people: marked.map(({ person }) => person) } : [];
    }),
  );

/** Disowning strikes only one's own Yes. */
export const listStandingVotes = ({ votes, disownedBy }: Pick<TableVote, 'votes' | 'disownedBy'>): CouncillorVote[] =>
  votes.filter(({ person, vote }) => isChoice(vote) && !(vote === 'yes' && disownedBy.includes(person)));

export const listYes = (votes: readonly CouncillorVote[]): string[] =>
  votes.flatMap(({ person, vote }) => (vote === 'yes' ? person : []));

/** Whether these people are more than half of that council, and at least two. */
export const areMajorityOf = (people: readonly string[], council: readonly string[]): boolean =>
  people.filter((one) => council.includes(one)).length >= Math.max(2, councilMajorityOf(council.length).floor.n);

export const isCarried = ({ votes, disownedBy }: Pick<TableVote, 'votes' | 'disownedBy'>): boolean =>
  listYes(listStandingVotes({ votes, disownedBy })).length >= councilMajorityOf(votes.length).floor.n;

/** The councillors whose marks support the recorded result: those marked Yes if it carried, and otherwise all others. */
export function listDeciding(table: Pick<TableVote, 'votes'>): string[] {
  const hasCarried = isCarried({ votes: table.votes, disownedBy: [] });
  return table.votes.flatMap(({ person, vote }) => ((vote === 'yes') === hasCarried ? person : []));
}

/**
 * How many more confirmations a record needs, at least. The confirmed marks alone must decide it. A pass needs a majority
 * of the council that met, and of the one when it was recorded. A defeat needs enough other marks to rule that out.
 */
export function countMissing({ votes, inOffice }: TableVote, witnesses: readonly string[]): number {
  const confirmed = listDeciding({ votes }).filter((one) => witnesses.includes(one));
  const majorityOf = ({ length }: readonly unknown[]): number => councilMajorityOf(length).floor.n;
  const sitting = confirmed.filter((one) => inOffice.includes(one));
  const missing = isCarried({ votes, disownedBy: [] })
    ? Math.max(majorityOf(votes) - confirmed.length, majorityOf(inOffice) - sitting.length)
    : votes.length - majorityOf(votes) + 1 - confirmed.length;
  return Math.max(0, missing, MIN_WITNESSES - witnesses.length);
}

export const isSettledBy = (table: TableVote, witnesses: readonly string[]): boolean =>
  countMissing(table, witnesses) === 0;

/** The id of the item that a vote stands under, if the agenda has that. A proposal's item has the proposal's id. */
export const itemOf = ({ item, proposal }: TableVote): string => item ?? proposal;

export function evolveTableVote(table: TableVote | undefined, event: TableVoteEvent): TableVote | undefined {
  if (event.type === 'CouncilVoteRecorded') {
    const { by, item = null, inOffice = event.data.votes.map(({ person }) => person), ...record } = event.data;
    const witnesses = tookPart(record, by) ? [by] : [];
    return {
      ...record,
      item,
      inOffice,
      state: 'waiting',
      recordedBy: by,
      witnesses,
      restsOnTwo: false,
      disownedBy: [],
    };
  }
  if (!table) return table;
  switch (event.type) {
    case 'CouncilVoteConfirmed': {
      const witnesses = [...table.witnesses, event.data.by];
      const { settles } = event.data;
      const isCountedNow = table.state === 'waiting' && (settles ?? witnesses.length >= MIN_WITNESSES);
      return { ...table, witnesses, ...(isCountedNow && { state: 'counted', restsOnTwo: settles === undefined }) };
    }
    case 'CouncilVoteDisowned': {
      const { by, overturns } = event.data;
      // Once the vote is counted, it stays on record who had vouched for it.
      const witnesses = table.witnesses.filter((one) => one !== by || table.state === 'counted');
      return { ...table, witnesses, disownedBy: [...table.disownedBy, by], ...(overturns && { state: 'disowned' }) };
    }
    case 'CouncilVoteTakenBack':
      return { ...table, state: 'taken-back' };
    default:
      return ignoreUnknown(table, event);
  }
}

/** Its state is the proposal's latest record. */
export const tableVoteFold: Fold<TableVoteEvent, { readonly table: TableVote | undefined }> = {
  name: 'table-vote',
  initial: { table: undefined },
  evolve: (state, event) => (isTableVoteEvent(event) ? { table: evolveTableVote(state.table, event) } : state),
};

/** One steward cannot stop a record by declining its proposal: those who confirm it admit that. */
export const RECORDABLE_STATES: readonly ProposalState[] = ['submitted', 'inadmissible', 'deliberation'];

interface VotedOn {
  readonly round: number;
  readonly textRevision: number;
}

/** A record stops waiting once its text has changed, or a vote by ballot was called instead. */
export const awaitsWitnesses = (table: TableVote, state: ProposalState, { round, textRevision }: VotedOn): boolean =>
  table.state === 'waiting' &&
  RECORDABLE_STATES.includes(state) &&
  table.round === round + 1 &&
  table.textRevision === textRevision;

/** For a counted vote. A dispute that lengthens the wait of a decision lengthens this too. */
export const canStillBeDisowned = (state: ProposalState, waitsUntil: Instant | null | undefined, now: Instant) =>
  state === 'contestable' || (state === 'failed' && now < (waitsUntil ?? now));
