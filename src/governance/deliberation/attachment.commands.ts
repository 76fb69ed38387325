// Commands for a proposal's attachments. A file's name is personal data, encrypted before the decider sees it.
import { Personal } from '#runtime';
import { Doc, IsSha256, IsText, Optional } from '#validation';
import { OnProposal } from '../proposal-state/on-proposal.commands.ts';

export class AttachFile extends OnProposal {
  @Doc('The hash that `POST /evidence` returned for the file.')
  @IsSha256()
  readonly hash!: string;

  @Doc('The name that members see, such as `Quote.pdf`. Stored encrypted.')
  @Personal()
  @IsText(255)
  readonly name!: string;

  @Doc('The id of an attachment to remove in the same revision.')
  @Optional()
  @IsSha256()
  readonly replaces?: string;
}

export class RemoveAttachment extends OnProposal {
  @Doc('The attachment’s id.')
  @IsSha256()
  readonly attachment!: string;
}
