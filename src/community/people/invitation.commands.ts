import { ArrayUnique, IsArray, IsBoolean, IsIn, IsUUID } from 'class-validator';
import { derivedId } from '#kernel';
import { Personal } from '#runtime';
import { SCOPES, type Scope } from '../directory/party.ts';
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

  @Doc('What the representative may do for the party. Somebody who is only to read, or to audit, needs none.')
  @Optional()
  @IsArray()
  @ArrayUnique()
  @IsIn(SCOPES, { each: true })
  readonly scope?: readonly Scope[];

  @Doc('When the appointment ends.')
  @IsInstant()
  readonly until!: string;

  @Doc('Id of a sale to this party. Whoever accepts the invitation in a browser lands on its page.')
  @Optional()
  @IsUUID()
  readonly sale?: string;
}

export class RevokeInvitation {
  @IsUUID()
  readonly invitation!: string;
}

/** Lets an invited person see what the invitation is for. */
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

/**
 * Accepts the invitation on a poster. This creates and accepts a new invitation for the person, so that the poster's
 * own invitation stays open and no invitation is accepted twice.
 */
export class AnswerPoster extends AcceptInvitation {
  /** Id of the poster's invitation. */
  readonly poster!: string;
}

/**
 * Builds an `AcceptInvitation` command, or an `AnswerPoster` command if the invitation is a poster's. The same
 * `commandId` always gives the same command, so retries are safe.
 */
export function buildAcceptanceCommand(
  fields: Pick<AcceptInvitation, 'invitation' | 'code' | 'name'>,
  isPoster: boolean,
  commandId: string,
): AcceptInvitation {
  const { invitation, code, name } = fields;
  if (!isPoster) return Object.assign(new AcceptInvitation(), { invitation, code, name });
  return Object.assign(new AnswerPoster(), {
    invitation: derivedId(commandId, 'invitation'),
    poster: invitation,
    code,
    name,
  });
}
