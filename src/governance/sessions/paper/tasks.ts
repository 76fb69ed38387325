// Finds the tasks of a vote at the council's table among the agreements of its minutes.
import { defined } from '#kernel';
import { itemOf } from '../../proposal-state/table-vote.ts';
import { inOneLine, type Agreed, type MinutesText } from '../minutes/text.ts';
import { isPrinted, type VoteAtTable } from './votes-at-table.ts';

export const hasWordsOf = ({ wording }: VoteAtTable, text: string): boolean =>
  [wording.prose, wording.title].map(inOneLine).includes(inOneLine(text));

const isUnderItemOf = ({ proposal, table }: VoteAtTable, { item = proposal }: Agreed): boolean =>
  item === itemOf(table);

/** Before 3.0, a task had its decision's words in place of its id. They may have been corrected since. */
function findVoteOf({ changes }: MinutesText, agreed: Agreed, votes: readonly VoteAtTable[]): VoteAtTable | undefined {
  if (agreed.decision !== undefined) return votes.findLast(({ proposal }) => proposal === agreed.decision);
  const earlier = changes.flatMap(({ subject, before }) => (subject === agreed.agreement && before ? before.text : []));
  const alike = votes.filter((vote) => [agreed.terms.text, ...earlier].some((text) => hasWordsOf(vote, text)));
  return alike.findLast((vote) => isUnderItemOf(vote, agreed)) ?? alike.at(-1);
}

/** @param votes all of the meeting's votes at the table */
export function listTasksOf(text: MinutesText, vote: VoteAtTable, votes: readonly VoteAtTable[]): Agreed[] {
  const agreements = text.agreements.filter(({ isStruck }) => !isStruck);
  if (text.edition >= 6) return agreements.filter((one) => findVoteOf(text, one, votes) === vote);
  return agreements.filter((one) => isUnderItemOf(vote, one) && hasWordsOf(vote, one.terms.text)).slice(0, 1);
}

/**
 * Takes the person, the day and the changes off each task whose vote has not carried. A task whose record is no longer
 * in these minutes is left out like that record.
 */
export function withoutVoidDuties(text: MinutesText, records: readonly VoteAtTable[]): MinutesText {
  if (text.edition < 6) return text;
  const emptied = new Set<string>();
  const agreements = text.agreements.map((one): Agreed => {
    const vote = findVoteOf(text, one, records.filter(isPrinted)) ?? findVoteOf(text, one, records);
    if (!(vote ?? one.decision) || vote?.standing === 'carried') return one;
    emptied.add(one.agreement);
    const terms = { text: one.terms.text, ...defined({ replaces: one.terms.replaces }) };
    return {
      ...one,
      terms,
      ...defined({ decision: vote?.proposal }),
      ...(!(vote && isPrinted(vote)) && { isStruck: true }),
    };
  });
  return { ...text, agreements, changes: text.changes.filter(({ subject }) => !emptied.has(subject)) };
}
