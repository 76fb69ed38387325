// Commands with which a keeper records a handover for somebody without an account.
import { IsIn, IsUUID } from 'class-validator';
import { Doc, IsInstant, Nested, Optional } from '#validation';
import { IsPurpose, LoanTerms, OnOffer, StatedQuantity } from '../lots/lot.commands.ts';
import { PASSES, type Passes } from '../lot-state/lot.events.ts';

export class RecordHandover {
  @IsUUID()
  readonly lot!: string;

  @Doc('The recipient’s id: an outside party, or for material that comes back, the community or a facility.')
  @IsUUID()
  readonly to!: string;

  @Doc('Whether the recipient gets only custody, or ownership too.')
  @IsIn(PASSES)
  readonly passes!: Passes;

  @Doc(
    'How much changed hands; the whole lot by default. A stated amount becomes a new lot, which `CustodyOffered` names.',
  )
  @Optional()
  @Nested(() => StatedQuantity)
  readonly quantity?: StatedQuantity;

  @IsPurpose()
  readonly purpose?: string;

  @Doc('Id of the lot’s new place, such as the yard that it comes back to.')
  @Optional()
  @IsUUID()
  readonly place?: string;

  @Doc('Makes the handover a loan. Only custody may pass.')
  @Optional()
  @Nested(() => LoanTerms)
  readonly loan?: LoanTerms;

  @Doc('When it changed hands, if it is being recorded later.')
  @Optional()
  @IsInstant()
  readonly occurredAt?: string;
}

export class RecordAcceptance extends OnOffer {}
