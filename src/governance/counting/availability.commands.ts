// Commands for the service's heartbeats. Processes send them all, so none has a route.
import { IsInstant } from '#validation';
import { OnProposal } from '../proposal-state/on-proposal.commands.ts';

export class WatchAvailability extends OnProposal {
  /** When the vote opened or was extended. */
  @IsInstant()
  readonly since!: string;
}

export class ConfirmAvailability {}
