// The votes that were decided in a period, and their turnout. Does no access control.
import { dayOf, msOf, type Day, type Period, type Instant } from '#kernel';
import type { GovernanceTables, ProposalRow } from './protocol-status.queries.ts';
import { bodyOf, type Body } from '#community';

export type VoteRow = NonNullable<ReturnType<GovernanceTables['vote']['get']>>;

/** The votes that were decided in a period. Their turnout is `voted / eligible`. */
export interface VoteCount {
  readonly votes: number;
  readonly eligible: number;
  readonly voted: number;
}

const dayDecided = ({ decidedAt }: VoteRow, timeZone: string): Day => dayOf(msOf(decidedAt), timeZone);

/** Log time never goes backwards, so a binary search over log positions finds the last vote before a day. */
function findLastVoteBefore({ vote }: GovernanceTables, day: Day, timeZone: string): VoteRow | undefined {
  const seek = vote.seeker({}, 'oldest');
  let found: VoteRow | undefined;
  let low = 0;
  let high = vote.list({ order: 'newest', limit: 1 }).rows[0]?.since ?? -1;
  while (low <= high) {
    const middle = Math.floor((low + high) / 2);
    const next = vote.get(`${seek(middle)}.0`);
    if (next && dayDecided(next, timeZone) < day) [found, low] = [next, next.since + 1];
    else high = middle - 1;
  }
  return found;
}

/**
 * The votes of one body, oldest first. The two bodies' turnouts do not add up. Reads no vote outside the period, except
 * to find where it starts and ends.
 */
export function findVotesDecidedIn(
  governance: GovernanceTables,
  { from, to }: Period,
  timeZone: string,
  body: Body = 'members',
): VoteRow[] {
  const votes: VoteRow[] = [];
  for (const vote of governance.vote.scan({}, findLastVoteBefore(governance, from, timeZone)?.key)) {
    if (dayDecided(vote, timeZone) > to) break;
    if (bodyOf(vote) === body) votes.push(vote);
  }
  return votes;
}

/** A proposal as it stood when each of its votes was certified, oldest first. */
export const listCertifiedRounds = ({ milestone, proposal }: GovernanceTables, id: string): ProposalRow[] =>
  [...milestone.scan({ about: id })].flatMap(({ what, since }) =>
    what === 'vote-decided' ? (proposal.getAt(id, since) ?? []) : [],
  );

/** The title that was voted on in a round. The proposal may have been rewritten since. */
export const findTitleVotedOn = (tables: GovernanceTables, row: ProposalRow, round: number): string =>
  row.textRevision === 1
    ? row.title
    : (listCertifiedRounds(tables, row.key).find((then) => then.round === round) ?? row).title;

export const addUpVotes = (votes: readonly Omit<VoteCount, 'votes'>[]): VoteCount => ({
  votes: votes.length,
  eligible: votes.reduce((sum, { eligible }) => sum + eligible, 0),
  voted: votes.reduce((sum, { voted }) => sum + voted, 0),
});

/** @param steps periods that follow each other without a gap */
export function countVotes(
  governance: GovernanceTables,
  steps: readonly Period[],
  timeZone: string,
  includes = (_proposal: string): boolean => true,
): VoteCount[] {
  const first = steps[0];
  const last = steps.at(-1);
  if (!first || !last) return [];
  const votes = findVotesDecidedIn(governance, { from: first.from, to: last.to }, timeZone).filter(({ proposal }) =>
    includes(proposal),
  );
  const days = votes.map((vote) => dayDecided(vote, timeZone));
  let end = 0;
  return steps.map(({ to }) => {
    const start = end;
    while (end < days.length && (days[end] as Day) <= to) end++;
    return addUpVotes(votes.slice(start, end));
  });
}

/** When a proposal's latest vote was certified. Undefined for a guardian's order. */
export const findResultTime = ({ milestone }: GovernanceTables, proposal: string): Instant | undefined =>
  [...milestone.scan({ about: proposal })].findLast(({ what }) => what === 'vote-decided')?.at;
