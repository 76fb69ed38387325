// Encrypts ballot choices that must not be readable in the log.
import type { Load } from '#runtime';
import { electionIn, type PresentProposal } from '../proposals/proposal.ts';
import { voteKey } from '../proposals/ballots-on-record.ts';
import { BALLOTS_KEY, conceal, longestChoice } from './secrecy.ts';

/** Returns a function that encrypts choices for the proposal's current vote. `once` is the command's id. */
export function concealedIn(voted: PresentProposal, load: Load, once: string): (choice: string) => string {
  const { proposal: id, round } = voted;
  const length = longestChoice(electionIn(voted));
  return (choice) => conceal(load.key(BALLOTS_KEY), voteKey(id, round), choice, { length, once });
}
