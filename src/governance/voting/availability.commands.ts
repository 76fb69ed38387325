// Commands on signs of life. None has a route: all are owed by processes.
import { IsInstant } from '#validation';
import { OnProposal } from '../proposals/proposal.commands.ts';

export class WatchAvailability extends OnProposal {
  /** Since when the vote has been open, or goes on. */
  @IsInstant()
  readonly since!: string;
}

export class ConfirmAvailability {}
