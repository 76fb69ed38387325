// Commands on invitations.
import { ArrayNotEmpty, ArrayUnique, IsArray, IsBoolean, IsIn, IsUUID } from 'class-validator';
import { derivedId } from '#kernel';
import { Personal } from '#runtime';
import { SCOPES, type Scope } from '../parties/party.ts';
import { Doc, IsInstant, IsText, Optional, WithoutSpaces } from '#validation';

export class InviteMember {
  @Doc('Set this for a poster: anyone with the code can apply for a year, unless it is revoked.')
  @Optional()
  @IsBoolean()
  readonly several?: boolean;
}

export class InviteRepresentative {
  @IsUUID()
  readonly party!: string;

  @Doc('What the representative may do for the party.')
  @IsArray()
  @ArrayNotEmpty()
  @ArrayUnique()
  @IsIn(SCOPES, { each: true })
  readonly scope!: readonly Scope[];

  @Doc('When the appointment ends.')
  @IsInstant()
  readonly until!: string;
}

export class RevokeInvitation {
  @IsUUID()
  readonly invitation!: string;
}

/** Who was told of an invitation reads what it is for. */
export class ReadInvitation {
  @IsUUID()
  readonly invitation!: string;

  @Doc('The code that came with the invitation.')
  @IsText(100)
  @WithoutSpaces()
  readonly code!: string;
}

export class AcceptInvitation {
  @IsUUID()
  readonly invitation!: string;

  @Doc('The code that came with the invitation.')
  @IsText(100)
  @WithoutSpaces()
  readonly code!: string;

  @Doc('Your name.')
  @Personal()
  @IsText(200)
  readonly name!: string;
}

/** By the code of a poster. Whoever does gets an invitation of their own in the same act, so that each is accepted once. */
export class AnswerPoster extends AcceptInvitation {
  /** The invitation on the poster. */
  readonly poster!: string;
}

/** What somebody does who accepts an invitation: it may be a poster's. The same for the same command sent again. */
export function acceptanceOf(
  said: Pick<AcceptInvitation, 'invitation' | 'code' | 'name'>,
  isPoster: boolean,
  commandId: string,
): AcceptInvitation {
  const { invitation, code, name } = said;
  if (!isPoster) return Object.assign(new AcceptInvitation(), { invitation, code, name });
  return Object.assign(new AnswerPoster(), {
    invitation: derivedId(commandId, 'invitation'),
    poster: invitation,
    code,
    name,
  });
}
