// The response schema for the actions that the caller may take on a proposal.
import { objectOf } from '#http';
import type { AllowedProposalActions } from './possible.ts';

const actionSchema = (description: string): object => ({ type: 'boolean', description });

export const PROPOSAL_MAY = {
  ...objectOf<Omit<AllowedProposalActions, 'ballot'>>({
    vote: actionSchema('Cast a ballot, or replace it.'),
    comment: actionSchema('Comment on it.'),
    submit: actionSchema('Submit the draft.'),
    revise: actionSchema('Change its text.'),
    amend: actionSchema('Suggest an amendment.'),
    rebase: actionSchema('Rewrite it against the charter as it is now.'),
    sponsor: actionSchema('Sponsor it.'),
    withdraw: actionSchema('Withdraw it.'),
    admit: actionSchema('Admit it.'),
    freeze: actionSchema('Freeze it and set its vote.'),
  }),
  description:
    'What the caller can do with the proposal in this phase. A rule may still refuse: use a dry run to check.',
};
