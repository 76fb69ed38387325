// Commands for registering lots, and for making and answering offers.
import 'reflect-metadata';
import { ArrayMaxSize, ArrayUnique, IsArray, IsBoolean, IsIn, IsUUID, Matches } from 'class-validator';
import { AMOUNT, UNITS, type Unit } from '#kernel';
import { combineDecorators, Doc, IsDay, IsInstant, IsSha256, IsText, Nested, Optional } from '#validation';
import {
  CUSTODY_MODELS,
  METHODS,
  PASSES,
  type CustodyModel,
  type Method,
  type Passes,
} from '../lot-state/lot.events.ts';
import { IsMaterialCode } from '../lot-state/material-code.commands.ts';

/**
 * The format of a purpose code. It must not look like a party id, or an offer could name a party as its purpose and use
 * up that party's allocation.
 */
const PURPOSE = /^(?![0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$)[a-z0-9][a-z0-9-]{0,63}$/;

export const IsPurpose = (): PropertyDecorator =>
  combineDecorators(
    Doc('The code of the purpose, if a clause allocates the material by purpose.'),
    Optional(),
    Matches(PURPOSE, {
      message: 'purpose must be up to 64 lower-case letters, digits and hyphens, and must not be a party’s id',
    }),
  );

export class StatedQuantity {
  @Doc('A decimal number in a string, such as `"120.5"`, with up to 15 digits before the point and 9 after.')
  @Matches(AMOUNT, { message: 'amount must be a decimal number in a string, such as "120.5"' })
  readonly amount!: string;

  @Doc('UN/CEFACT code of the unit: kilogram, tonne, gram, litre, cubic metre or piece.')
  @IsIn(UNITS)
  readonly unit!: Unit;
}

export class LoanTerms {
  @Doc('The last day of the loan, in the community’s time zone, such as `2147-03-21`. Required for outside parties.')
  @Optional()
  @IsDay()
  readonly until?: string;
}

export class RegisterLot {
  @IsMaterialCode()
  readonly material!: string;

  @Doc('How much material the lot contains.')
  @Nested(() => StatedQuantity)
  readonly quantity!: StatedQuantity;

  @Doc('How the quantity was determined.')
  @IsIn(METHODS)
  readonly method!: Method;

  @Doc('The instrument used to weigh or count it.')
  @Optional()
  @IsText(200)
  readonly instrument?: string;

  @Doc('Number of the weighbridge ticket or count sheet.')
  @Optional()
  @IsText(200)
  readonly ticket?: string;

  @Doc('The owner’s id: the community, a member or a registered party.')
  @IsUUID()
  readonly owner!: string;

  @Doc('Id of the party that holds the lot and is responsible for it.')
  @IsUUID()
  readonly custodian!: string;

  @Doc('Where the lot is.')
  @IsText(200)
  readonly location!: string;

  @Doc('Where the material came from.')
  @IsText(1000)
  readonly provenance!: string;

  @Doc('The ISO 22095 chain-of-custody model.')
  @IsIn(CUSTODY_MODELS)
  readonly model!: CustodyModel;
}

export class OfferCustody {
  @IsUUID()
  readonly lot!: string;

  @Doc('The recipient’s id: a member, a facility, a carrier, an external party or the community.')
  @IsUUID()
  readonly to!: string;

  @Doc('Whether the recipient gets only custody of the lot, or ownership too.')
  @IsIn(PASSES)
  readonly passes!: Passes;

  @Doc('Id of the request that the offer answers, if any.')
  @Optional()
  @IsUUID()
  readonly request?: string;

  @Doc(
    'Keeps the request open for further loads, which can be on offer at the same time. Otherwise this load ' +
      'fulfils the request.',
  )
  @Optional()
  @IsBoolean()
  readonly moreToCome?: boolean;

  @IsPurpose()
  readonly purpose?: string;

  @Doc('When the offer expires. By default it stays open until it is answered or withdrawn.')
  @Optional()
  @IsInstant()
  readonly expiresAt?: string;

  @Doc('How much to offer; the whole lot by default. A stated amount becomes a new lot, which `CustodyOffered` names.')
  @Optional()
  @Nested(() => StatedQuantity)
  readonly quantity?: StatedQuantity;

  @Doc('Makes the offer a loan, whose return a keeper can record. Only custody may pass.')
  @Optional()
  @Nested(() => LoanTerms)
  readonly loan?: LoanTerms;

  @Doc('When the load left, if it is being recorded later.')
  @Optional()
  @IsInstant()
  readonly occurredAt?: string;
}

export class OnOffer {
  @IsUUID()
  readonly lot!: string;

  @IsUUID()
  readonly transfer!: string;
}

export class AcceptOffer extends OnOffer {
  @Doc(
    'The lot’s new location. Unchanged if left out, except that a lot which goes to an outside party gets that party’s name.',
  )
  @Optional()
  @IsText(200)
  readonly location?: string;

  @Doc(
    'Id of the lot’s new place, whose name is used instead of `location`. Outside parties can name only their own places.',
  )
  @Optional()
  @IsUUID()
  readonly place?: string;

  @Doc(
    'How much arrived, including any refused part. Defaults to the amount offered, and can be at most twice that. ' +
      'A buyer’s weight stays if the lot’s intake is corrected later, so send it only if it was weighed.',
  )
  @Optional()
  @Nested(() => StatedQuantity)
  readonly arrived?: StatedQuantity;

  @Doc('How much of what arrived is refused. It stays with the giver as a new lot.')
  @Optional()
  @Nested(() => StatedQuantity)
  readonly refused?: StatedQuantity;

  @Doc('What was wrong with the load. Required if a part is refused.')
  @Optional()
  @IsText(1000)
  readonly reason?: string;

  @Doc('SHA-256 hashes of photos uploaded with `POST /evidence`.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(10)
  @ArrayUnique()
  @IsSha256({ each: true })
  readonly evidence?: readonly string[];

  @Doc('When the load arrived, if it is being recorded later.')
  @Optional()
  @IsInstant()
  readonly occurredAt?: string;
}

/** Sent by a second person, if a clause requires one. */
export class ConfirmTransfer extends OnOffer {}

export class DeclineOffer extends OnOffer {}

export class WithdrawOffer extends OnOffer {}

/** Sent by the service when an offer's deadline passes. It has no route. */
export class LapseOffer extends OnOffer {}

/** Sent by the lot's owner, to give it to the community. */
export class GiveUpOwnership {
  @IsUUID()
  readonly lot!: string;
}
