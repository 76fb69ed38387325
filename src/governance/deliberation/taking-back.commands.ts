import { OnProposal } from '../proposal-state/on-proposal.commands.ts';

export class TakeBackVote extends OnProposal {}
