// Which non-members can still read a proposal or session that is kept to members.
import { isEligibleForNewRolls, membership, memberStream, type LoadNow, type Somebody } from '#community';
import { isUuid } from '#kernel';
import { hasVote } from './on-roll.ts';
import { partiesConcernedBy, personsConcernedBy } from './measure.ts';
import { proposalFold, proposalStream } from './proposal.ts';

/**
 * Whether an admitted proposal is about this person or a party that they represent, or they are on its roll. A suspended
 * member is on every new roll until the suspension is final, and can attend sessions, so everything involves them.
 */
export function isVoterOrSubject({ person, parties }: Somebody, id: string, load: LoadNow): boolean {
  const standing = load(membership, memberStream(person));
  if (isEligibleForNewRolls(standing.admissions)) return true;
  if (!isUuid(id)) return false;
  const proposal = load(proposalFold, proposalStream(id));
  if (proposal.status === 'absent' || !proposal.admitted) return false;
  const { measure } = proposal.text;
  if (personsConcernedBy(measure).includes(person)) return true;
  if (partiesConcernedBy(measure).some((party) => parties.includes(party))) return true;
  return [proposal.frozen, proposal.lastVote?.frozen].some((terms) => terms && hasVote(terms, person, standing));
}
