// Commands for a resolution that is something to do once.
import { Doc, IsText, PublicText } from '#validation';
import { OnProposal } from '../proposal-state/on-proposal.commands.ts';

export class MarkResolutionDone extends OnProposal {
  @Doc('What was done. It stays on record.')
  @IsText(2_000)
  @PublicText('decision')
  readonly note!: string;
}

export class ReopenResolution extends OnProposal {}
