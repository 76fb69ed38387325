// Which non-members can still read a proposal when the charter keeps decisions to members.
import { membership, memberStream, type LoadNow, type Somebody } from '#community';
import { hasVote } from '../voting/on-roll.ts';
import { partiesConcernedBy, personsConcernedBy } from './measure.ts';
import { proposalFold, proposalStream } from './proposal.ts';
import { isUuid } from '#kernel';

/** Whether an admitted proposal is about this person or a party that they represent, or they are on its roll. */
export function isVoterOrSubject({ person, parties }: Somebody, id: string, load: LoadNow): boolean {
  if (!isUuid(id)) return false;
  const proposal = load(proposalFold, proposalStream(id));
  if (proposal.status === 'absent' || !proposal.admitted) return false;
  const { measure } = proposal.text;
  if (personsConcernedBy(measure).includes(person)) return true;
  if (partiesConcernedBy(measure).some((party) => parties.includes(party))) return true;
  const standing = load(membership, memberStream(person));
  return [proposal.frozen, proposal.lastVote?.frozen].some((terms) => terms && hasVote(terms, person, standing));
}
