// Encrypts ballot choices that must not be readable in the log.
import type { Load } from '#runtime';
import { currentElectionOf, type ExistingProposal } from '../proposal-state/proposal.ts';
import { voteKey } from './vote-key.ts';
import { BALLOTS_KEY, concealChoice, maxChoiceLength } from './secrecy.ts';

/** Returns a function that encrypts choices for the proposal's current vote. `once` is the command's id. */
export function choiceConcealerFor(voted: ExistingProposal, load: Load, once: string): (choice: string) => string {
  const { proposal: id, round } = voted;
  const length = maxChoiceLength(currentElectionOf(voted));
  return (choice) => concealChoice(load.key(BALLOTS_KEY), voteKey(id, round), choice, { length, once });
}
