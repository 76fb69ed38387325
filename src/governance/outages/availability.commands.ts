// Commands for the service's heartbeats, and for making up an outage. Processes send them all, so none has a route.
import { IsUUID } from 'class-validator';
import { IsInstant, Optional } from '#validation';
import { OnProposal } from '../proposal-state/on-proposal.commands.ts';

export class WatchAvailability extends OnProposal {
  /** Set to watch the time for this dispute's ruling, and not the proposal's own deadline. */
  @Optional()
  @IsUUID()
  readonly dispute?: string;

  /** When the deadline was set. */
  @IsInstant()
  readonly since!: string;
}

export class ConfirmAvailability {}

export class MakeUpForOutage extends OnProposal {}
