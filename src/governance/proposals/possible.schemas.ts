// The response schema for the actions that the caller may take on a proposal.
import { objectOf } from '#http';
import type { PossibleWithProposal } from './possible.ts';

const act = (description: string): object => ({ type: 'boolean', description });

export const PROPOSAL_MAY = {
  ...objectOf<Omit<PossibleWithProposal, 'ballot'>>({
    vote: act('Cast a ballot, or replace it.'),
    comment: act('Comment on it.'),
    submit: act('Submit the draft.'),
    revise: act('Change its text.'),
    amend: act('Suggest an amendment.'),
    rebase: act('Rewrite it against the charter as it is now.'),
    sponsor: act('Sponsor it.'),
    withdraw: act('Withdraw it.'),
    admit: act('Admit it.'),
    freeze: act('Freeze it and set its vote.'),
  }),
  description:
    'What the caller can do with the proposal in this phase. A rule may still refuse: use a dry run to check.',
};
