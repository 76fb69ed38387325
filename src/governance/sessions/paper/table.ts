// Puts a vote at the council's table into words: what was decided, who does it, and how each councillor voted.
import { councilMajorityOf } from '#community';
import { msOf } from '#kernel';
import { verdictOn } from '../../proposal-state/record-standing.ts';
import { listStandingVotes, type TableMark } from '../../proposal-state/table-vote.ts';
import type { Edition } from '../minutes/minutes.events.ts';
import type { Minutes } from '../minutes/document.ts';
import type { Agreed } from '../minutes/text.ts';
import { listResults } from '../minutes/votes.ts';
import { describeLead } from './lead.ts';
import { fact, type Line, type Voice } from './line.ts';
import { describeAgreement } from './outcomes.ts';
import { describeDisownings, describeEntry, describeMarks, describeTableVote, withNames } from './results.ts';
import { hasWordsOf, listTasksOf } from './tasks.ts';
import { lastMomentOf, positionOf, type VoteAtTable } from './votes-at-table.ts';

/** Only members may read a record before it counts. */
export const isHiddenFrom = ({ isMember }: Voice, vote: VoteAtTable): boolean => !isMember && !('span' in vote);

function tally(vote: VoteAtTable) {
  const count = (mark: TableMark) => listStandingVotes(vote.table).filter((one) => one.vote === mark).length;
  const [result] = 'span' in vote ? listResults(vote) : [];
  const marked = { yes: count('yes'), no: count('no'), abstain: count('abstain') };
  const { yes, no, abstain } = result && 'yes' in result.certificate ? result.certificate : marked;
  const roll = vote.table.votes.length;
  const needed = councilMajorityOf(roll).floor.n;
  return { yes, no, abstain, roll, needed, position: result?.position ?? positionOf(vote) };
}

function describeStanding(voice: Voice, vote: VoteAtTable, edition: Edition): Line[] {
  const { table } = vote;
  if ('span' in vote) {
    const [result] = listResults(vote);
    const later = vote.entries.filter(({ position }) => position > (result?.position ?? Infinity));
    return [...describeTableVote(voice, table, edition), ...later.map((entry) => describeEntry(voice, vote, entry))];
  }
  const { waits, lapsed } = voice.words.table;
  const name = voice.mention(table.recordedBy);
  const day = voice.day(lastMomentOf(table));
  const text = vote.standing === 'unconfirmed' ? waits({ name, day }) : lapsed({ name });
  const named = voice.isMember ? [describeMarks(voice, table, edition), ...describeDisownings(voice, table)] : [];
  return [...named, { kind: 'change', text }];
}

/** A task that has the decision's own words is told in one line with it. */
function withTasks(
  voice: Voice,
  minutes: Minutes,
  vote: VoteAtTable,
  lead: readonly Line[],
  tasks: readonly Agreed[],
): Line[] {
  const [first, ...rest] = lead;
  const own = tasks.find(({ terms }) => hasWordsOf(vote, terms.text));
  const [agreed, ...changes] = own ? describeAgreement(voice, minutes, own) : [];
  const isCarried = vote.standing === 'carried';
  const isMerged = first && agreed && (isCarried || minutes.text.edition < 6);
  const others = tasks
    .filter((one) => one !== own)
    .flatMap((one) => describeAgreement(voice, minutes, one))
    .map((line) => (line.kind === 'agreement' ? { ...line, ...labelOfTask(voice, vote) } : line));
  return [...(isMerged ? [{ ...agreed, ...first, kind: agreed.kind }, ...rest] : lead), ...changes, ...others];
}

const labelOfTask = ({ words }: Voice, { standing }: VoteAtTable): Partial<Line> =>
  standing === 'carried' ? { label: words.task } : { kind: 'quote', label: words.verdicts[verdictOn(standing)] };

/**
 * @param votes all of the meeting's votes at the table
 * @param heading the title under which the vote is told
 */
export function describeVoteAtTable(
  voice: Voice,
  minutes: Minutes,
  vote: VoteAtTable,
  votes: readonly VoteAtTable[],
  heading: string,
): Line[] {
  if (isHiddenFrom(voice, vote)) return describeStanding(voice, vote, minutes.text.edition);
  const { words, day } = voice;
  const { title, prose } = withNames(voice, vote.wording);
  const { position, ...counts } = tally(vote);
  const verdict = verdictOn(vote.standing);
  const lead = describeLead(voice, minutes.text.edition, { verdict, title, text: prose, heading });
  const text = words.table.result({ day: day(msOf(vote.table.heldAt)), counts: words.counts.plain(counts) });
  return [
    ...withTasks(voice, minutes, vote, lead, listTasksOf(minutes.text, vote, votes)),
    { kind: verdict === 'carried' || verdict === 'rejected' ? 'result' : 'fact', text, position },
    ...(verdict === 'rejected' ? [fact(words.table.needed(counts))] : []),
    ...describeStanding(voice, vote, minutes.text.edition),
  ];
}
