// One row for each vote that was decided, with how many people could vote and how many did.
import { instantOf } from '#kernel';
import { facts, oneOf, type RowsOf } from '#runtime';
import type { Outcome } from '#community';
import type { Certificate } from '../proposal-state/certificate.ts';

export const voteTables = {
  /** A proposal has several if it was put to the vote again, or if a veto was. */
  vote: facts({
    proposal: 'text',
    round: 'integer',
    /** Whether it was a vote on overriding a veto. */
    override: 'boolean',
    council: 'boolean',
    decidedAt: 'instant',
    outcome: oneOf<Outcome>(),
    eligible: 'integer',
    voted: 'integer',
  }),
};

/** Includes abstentions and paper, delegated and upheld provisional votes, but not spoiled or invalid ballots. */
export function countVotesCast(certificate: Certificate): number {
  if ('unopened' in certificate) return certificate.unopened;
  return certificate.abstain + ('election' in certificate ? certificate.ballots : certificate.yes + certificate.no);
}

export function recordVote(
  rows: RowsOf<typeof voteTables>,
  { proposal, round, time }: { readonly proposal: string; readonly round: number; readonly time: number },
  certificate: Certificate,
): void {
  const { outcome, override = false, council = false, roll: eligible } = certificate;
  const voted = countVotesCast(certificate);
  rows.vote.add({ proposal, round, override, council, decidedAt: instantOf(time), outcome, eligible, voted });
}
