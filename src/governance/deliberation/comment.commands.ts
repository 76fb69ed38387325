// Commands for comments. Members' words are personal data, encrypted before the decider sees them. Stewards' reasons
// are official and are not encrypted.
import { IsBoolean, IsUUID } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsText, Optional, PublicText } from '#validation';

const MAX_COMMENT_LENGTH = 5_000;

export class MakeComment {
  @IsUUID()
  readonly proposal!: string;

  @Doc('Your comment.')
  @Personal()
  @IsText(MAX_COMMENT_LENGTH)
  @PublicText('decision')
  readonly text!: string;

  @Doc('Id of the comment this one replies to, if any.')
  @Optional()
  @IsUUID()
  readonly replyTo?: string;
}

class OnComment {
  @IsUUID()
  readonly proposal!: string;

  @IsUUID()
  readonly comment!: string;
}

export class EditComment extends OnComment {
  @Doc('The comment’s new text.')
  @Personal()
  @IsText(MAX_COMMENT_LENGTH)
  @PublicText('decision')
  readonly text!: string;
}

export class WithdrawComment extends OnComment {}

export class HideComment extends OnComment {
  @Doc('Why you are hiding the comment. This stays on record.')
  @IsText(2_000)
  @PublicText('decision')
  readonly reason!: string;
}

export class AppealHiding extends OnComment {
  @Doc('Why the comment should be restored. Shown to stewards.')
  @Personal()
  @IsText(MAX_COMMENT_LENGTH)
  readonly statement!: string;
}

export class DecideAppeal extends OnComment {
  @Doc('Whether to show the comment again.')
  @IsBoolean()
  readonly restore!: boolean;

  @Doc('The reason for your decision. This stays on record.')
  @IsText(2_000)
  @PublicText('decision')
  readonly reason!: string;
}
