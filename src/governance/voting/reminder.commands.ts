import { OnProposal } from '../proposal-state/on-proposal.commands.ts';

/** Reminds everybody who has not yet voted in a proposal's open vote. */
export class RemindVoters extends OnProposal {}
