import { IsBoolean, IsInt, IsLocale, IsTimeZone, IsUUID, Matches, Max, Min } from 'class-validator';
import { Personal } from '#runtime';
import { StatedRules } from '../charter/rules.commands.ts';
import { Doc, IsText, Nested, Optional, PublicText } from '#validation';

export class FoundCommunity {
  @Doc('The community’s name.')
  @IsText(200)
  @PublicText()
  readonly name!: string;

  @Doc('IANA time zone in which deadlines are shown.')
  @IsTimeZone()
  @Matches(/^[A-Za-z]/, {
    message: 'timeZone must be a name such as Europe/Berlin: an offset does not follow summer time',
  })
  readonly timeZone!: string;

  @Doc('Language of the charter, such as `de` or `pt-BR`.')
  @IsLocale()
  @Matches(/^[a-z]{2,3}(?:-|$)/i, { message: 'language must be a code such as de or pt-BR' })
  readonly language!: string;

  @Doc('The text of the charter.')
  @IsText(50_000)
  @PublicText()
  readonly charterText!: string;

  @Doc('Your name, as the first founder.')
  @Personal()
  @IsText(200)
  readonly founderName!: string;

  @Doc('The number of founders, including you. The others get invitations.')
  @IsInt()
  @Min(3)
  @Max(100)
  readonly founders!: number;

  @Doc('Whether every founder also becomes a keeper when the community comes into force. By default, none does.')
  @Optional()
  @IsBoolean()
  readonly foundersAreKeepers?: boolean;

  @Doc('Any rules that should differ from the defaults.')
  @Optional()
  @Nested(() => StatedRules)
  readonly rules?: StatedRules;

  @Doc('The founding code that the service prints at its start. Required if it takes tokens of an external issuer.')
  @Optional()
  @IsText(200)
  readonly code?: string;
}

export class AcceptCharter {}

export class ReplaceFounderInvitation {
  @IsUUID()
  readonly invitation!: string;

  @Doc('Set this if the code was lost, to cancel it before it expires. Possible until someone accepts the invitation.')
  @Optional()
  @IsBoolean()
  readonly lost?: boolean;
}
