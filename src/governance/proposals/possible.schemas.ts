// The response schema for the actions that the caller may take on a proposal.
import { flag, objectOf } from '#http';
import type { AllowedProposalActions } from './possible.ts';

export const PROPOSAL_MAY = {
  ...objectOf<Omit<AllowedProposalActions, 'ballot'>>({
    vote: flag('Cast a ballot, or replace it.'),
    comment: flag('Comment on it.'),
    submit: flag('Submit the draft.'),
    revise: flag('Change its text.'),
    amend: flag('Suggest an amendment.'),
    rebase: flag('Rewrite it against the charter as it is now.'),
    sponsor: flag('Sponsor it.'),
    withdraw: flag('Withdraw it.'),
    admit: flag('Admit it.'),
    freeze: flag('Freeze it and call its vote.'),
  }),
  description:
    'What the caller can do with the proposal in this phase. A rule may still refuse: use a dry run to check.',
};

export const PROPOSAL_RIVALS = {
  type: 'array',
  items: { type: 'string', format: 'uuid' },
  description:
    'Proposals between freeze and enactment that change the same protocol or setting as this one, or conflict ' +
    'with it. If both pass, the later one needs a rebase. Empty unless the caller may freeze this one.',
} as const;
