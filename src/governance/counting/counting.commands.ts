// Commands that open, close and certify a vote. Processes send them all, so none has a route.
import { OnProposal } from '../proposal-state/on-proposal.commands.ts';

export class SealRoll extends OnProposal {}

export class OpenVoting extends OnProposal {}

export class ClosePolls extends OnProposal {}

export class CloseVoting extends OnProposal {}

export class CertifyProposal extends OnProposal {}
