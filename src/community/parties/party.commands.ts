import { IsIn, IsUUID } from 'class-validator';
import { PARTY_KINDS, type PartyKind } from '../directory/party.ts';
import { Doc, IsText, PublicText } from '#validation';

export class RegisterParty {
  @Doc('What kind of organisation or place the party is.')
  @IsIn(PARTY_KINDS)
  readonly kind!: PartyKind;

  @Doc('Name of the organisation or place.')
  @IsText(200)
  @PublicText('party')
  readonly name!: string;
}

export class RenameParty {
  @IsUUID()
  readonly party!: string;

  @Doc('The party’s correct name.')
  @IsText(200)
  @PublicText('party')
  readonly name!: string;
}

export class RetireParty {
  @IsUUID()
  readonly party!: string;
}

export class JoinParty {
  @Doc('Id of the double, which is retired.')
  @IsUUID()
  readonly party!: string;

  @Doc('Id of the entry that stays.')
  @IsUUID()
  readonly into!: string;
}

export class KeepPartyApart {
  @IsUUID()
  readonly party!: string;
}

/** Sent by the service after an invited representative is linked. */
export class AppointRepresentative {
  @IsUUID()
  readonly party!: string;

  @IsUUID()
  readonly person!: string;

  @IsUUID()
  readonly invitation!: string;
}

export class RemoveRepresentative {
  @IsUUID()
  readonly party!: string;

  @IsUUID()
  readonly person!: string;
}

class OnAffiliate {
  @IsUUID()
  readonly party!: string;

  @Doc('Id of the affiliate, which shares the party’s quotas.')
  @IsUUID()
  readonly affiliate!: string;
}

export class DeclareAffiliate extends OnAffiliate {}

export class StrikeOffAffiliate extends OnAffiliate {}
