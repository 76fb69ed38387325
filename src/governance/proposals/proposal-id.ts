// Events of whatever stream that are about one proposal, as processes and views tell them apart.
export interface AboutProposal {
  readonly data: { readonly proposal: string };
}

/** ProposalId. */
export const proposalIdOf = ({ data }: AboutProposal): string => data.proposal;
