// The keys of a round of voting, and of one ballot in it.

/** The key of one round of voting on a proposal. */
export const voteKey = (proposal: string, round: number): string => (round === 1 ? proposal : `${proposal}.${round}`);

export const ballotKey = (vote: string, voter: string): string => `${vote}/${voter}`;
