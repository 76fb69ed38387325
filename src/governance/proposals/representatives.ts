// Who acts for the parties that a proposal is about: what is decided about these is their own case, too.
import { party, partyStream, representativesOf } from '#community';
import type { Instant } from '#kernel';
import type { Load } from '#runtime';
import { partiesConcernedBy } from './measure.ts';
import type { Proposal } from './proposal.ts';

export const representativesIn = (of: Proposal, load: Load, now: Instant): readonly string[] =>
  of.status === 'absent'
    ? []
    : partiesConcernedBy(of.text.measure).flatMap((id) => representativesOf(load(party, partyStream(id)), now));
