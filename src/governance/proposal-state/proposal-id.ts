// Reads the proposal's id from any event about a proposal, for processes and views.
export interface AboutProposal {
  readonly data: { readonly proposal: string };
}

export const proposalIdOf = ({ data }: AboutProposal): string => data.proposal;
