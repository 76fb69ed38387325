// How choices go on record where not everybody may read them at once.
import type { Load } from '#runtime';
import { electionIn, type PresentProposal } from '../proposals/proposal.ts';
import { voteKey } from '../proposals/ballots-on-record.ts';
import { BALLOTS_KEY, conceal, longestChoice } from './secrecy.ts';

/** Conceals choices of a proposal's present vote; `once`: the id of the command. */
export function concealedIn(voted: PresentProposal, load: Load, once: string): (choice: string) => string {
  const { proposal: id, round } = voted;
  const length = longestChoice(electionIn(voted));
  return (choice) => conceal(load.key(BALLOTS_KEY), voteKey(id, round), choice, { length, once });
}
