// Loads the representatives of the parties that a proposal is about. They have a conflict of interest in it.
import { party, partyStream, representativesOf } from '#community';
import type { Instant } from '#kernel';
import type { Load } from '#runtime';
import { partiesConcernedBy } from './measure.ts';
import type { Proposal } from './proposal.ts';

export const loadRepresentatives = (of: Proposal, load: Load, now: Instant): readonly string[] =>
  of.status === 'absent'
    ? []
    : partiesConcernedBy(of.text.measure).flatMap((id) => representativesOf(load(party, partyStream(id)), now));
