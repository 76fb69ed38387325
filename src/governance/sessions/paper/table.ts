// Puts a vote at the council's table into words: what was decided, who does it, and how each councillor voted.
import { councilMajorityOf } from '#community';
import { after, msOf } from '#kernel';
import {
  itemOf,
  listStandingVotes,
  TIME_TO_RECORD,
  type TableMark,
  type TableVote,
} from '../../proposal-state/table-vote.ts';
import type { Minutes } from '../minutes/document.ts';
import type { UncountedRecord } from '../minutes/records.ts';
import { inOneLine, isEarlierEdition, type Agreed } from '../minutes/text.ts';
import { listResults, type MinutedVote } from '../minutes/votes.ts';
import { fact, type Line, type Voice } from './line.ts';
import { describeAgreement } from './outcomes.ts';
import { describeDisownings, describeEntry, describeMarks, describeTableVote, withNames } from './results.ts';

export type VoteAtTable = UncountedRecord | (MinutedVote & { readonly table: TableVote });

const lastMomentOf = ({ heldAt }: TableVote): number => msOf(after(heldAt, TIME_TO_RECORD));

const positionOf = (vote: VoteAtTable): number => ('span' in vote ? vote.span[0] : vote.position);

/** A record that was taken back before it counted was only a mistake. Earlier editions tell these like other votes. */
export function listVotesAtTable({ text, votes, uncounted }: Minutes, now = 0): VoteAtTable[] {
  if (isEarlierEdition(text)) return [];
  const counted = votes.flatMap(({ table, ...vote }) => (table ? { ...vote, table } : []));
  const others = uncounted
    .filter(({ table }) => table.state !== 'taken-back')
    .map((one) => ({ ...one, isWaiting: one.isWaiting && now < lastMomentOf(one.table) }));
  const all = [...counted, ...others];
  return all.toSorted((a, b) => positionOf(a) - positionOf(b));
}

/** Only members may read a record before it counts. */
export const isHiddenFrom = ({ isMember }: Voice, vote: VoteAtTable): boolean => !isMember && !('span' in vote);

function tally(vote: VoteAtTable) {
  const count = (mark: TableMark) => listStandingVotes(vote.table).filter((one) => one.vote === mark).length;
  const [result] = 'span' in vote ? listResults(vote) : [];
  const marked = { yes: count('yes'), no: count('no'), abstain: count('abstain') };
  const { yes, no, abstain } = result && 'yes' in result.certificate ? result.certificate : marked;
  const roll = vote.table.votes.length;
  const needed = councilMajorityOf(roll).floor.n;
  const stands = 'span' in vote ? vote.entries.every(({ what }) => what.type !== 'ProposalReturned') : vote.isWaiting;
  const outcome = stands ? (yes >= needed ? 'carried' : 'lost') : 'void';
  return { yes, no, abstain, roll, needed, outcome, position: result?.position ?? positionOf(vote) } as const;
}

/** The agreement that says who carries out a decision. It has the same item, and the decision's words or title. */
export function findTaskOf({ text }: Minutes, { proposal, table, wording }: VoteAtTable): Agreed | undefined {
  const words = [wording.prose, wording.title].map(inOneLine);
  return text.agreements.find(
    ({ item = proposal, terms, isStruck }) =>
      item === itemOf(table) && !isStruck && words.includes(inOneLine(terms.text)),
  );
}

function describeStanding(voice: Voice, vote: VoteAtTable): Line[] {
  const { table } = vote;
  if ('span' in vote) {
    const [result] = listResults(vote);
    const later = vote.entries.filter(({ position }) => position > (result?.position ?? Infinity));
    return [...describeTableVote(voice, table), ...later.map((entry) => describeEntry(voice, vote, entry))];
  }
  const { waits, lapsed } = voice.words.table;
  const name = voice.mention(table.recordedBy);
  const day = voice.day(lastMomentOf(table));
  const text = vote.isWaiting ? waits({ name, day }) : lapsed({ name });
  const named = voice.isMember ? [describeMarks(voice, table), ...describeDisownings(voice, table)] : [];
  return [...named, { kind: 'change', text }];
}

/** @param heading the title under which the vote is told */
export function describeVoteAtTable(voice: Voice, minutes: Minutes, vote: VoteAtTable, heading: string): Line[] {
  if (isHiddenFrom(voice, vote)) return describeStanding(voice, vote);
  const { words, day } = voice;
  const { title, prose } = withNames(voice, vote.wording);
  const { outcome, position, ...counts } = tally(vote);
  const isTitleSaid = title === heading || inOneLine(prose).startsWith(title.replace(/…$/, ''));
  const label = words.table.decided({ outcome, title: isTitleSaid ? undefined : title });
  const quote: Line = { kind: 'span' in vote && outcome !== 'void' ? 'decision' : 'quote', label, text: prose };
  const task = findTaskOf(minutes, vote);
  const [agreed, ...changes] = task ? describeAgreement(voice, minutes, task) : [];
  const text = words.table.result({ day: day(msOf(vote.table.heldAt)), counts: words.counts.plain(counts) });
  return [
    agreed ? { ...agreed, label, text: prose } : quote,
    ...changes,
    { kind: outcome === 'void' ? 'fact' : 'result', text, position },
    ...(outcome === 'lost' ? [fact(words.table.needed(counts))] : []),
    ...describeStanding(voice, vote),
  ];
}
