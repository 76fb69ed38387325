// Commands for selling several lots at once, answering such a sale, and correcting any sale.
import { ArrayMinSize, IsBoolean, IsIn, IsUUID, Matches } from 'class-validator';
import { Doc, IsInstant, IsText, ListOf, Nested, Optional } from '#validation';
import { IsPurpose, StatedQuantity } from '../lots/lot.commands.ts';
import { PRICE_AMOUNT, PRICE_BASES, type PriceBasis } from './price.ts';
import { MAX_LINES } from './sale.events.ts';
import { MAX_LOTS } from '../movements/movement.ts';

export class StatedPrice {
  @Doc('A decimal number in a string, with up to four places, such as `"2.35"`. A gift has the price `"0"`.')
  @Matches(PRICE_AMOUNT, { message: 'amount must be a decimal number in a string, with up to four places' })
  readonly amount!: string;

  @Doc('The ISO 4217 code, such as `BRL`. A gift needs none.')
  @Optional()
  @Matches(/^[A-Z]{3}$/, { message: 'currency must be an ISO 4217 code, such as BRL' })
  readonly currency?: string;

  @Doc('What the price is for: a kilogram, tonne, litre or piece, or the whole line.')
  @IsIn(PRICE_BASES)
  readonly per!: PriceBasis;
}

export class LineToSell {
  @IsUUID()
  readonly lot!: string;

  @Doc('How much is sold; the whole lot by default. A stated amount becomes a new lot, which `SaleRecorded` names.')
  @Optional()
  @Nested(() => StatedQuantity)
  readonly quantity?: StatedQuantity;

  @IsPurpose()
  readonly purpose?: string;

  @Doc('The agreed price. Without one, the line counts as having no price, not as a gift.')
  @Optional()
  @Nested(() => StatedPrice)
  readonly price?: StatedPrice;

  @Doc('Id of the buyer’s request that the line answers, if any. No request is filled unless a line names it.')
  @Optional()
  @IsUUID()
  readonly request?: string;

  @Doc('Keeps the request open for further loads. Otherwise this line fulfils it.')
  @Optional()
  @IsBoolean()
  readonly moreToCome?: boolean;
}

export class Sell {
  @Doc('The buyer’s id: an outside party or a member.')
  @IsUUID()
  readonly to!: string;

  @Doc('What is sold, each line from a different lot.')
  @ListOf(() => LineToSell, MAX_LINES)
  @ArrayMinSize(1)
  readonly lines!: readonly LineToSell[];

  @Doc('When the material left, if the sale is being recorded later.')
  @Optional()
  @IsInstant()
  readonly occurredAt?: string;
}

class OnSale {
  @Doc('The sale’s id.')
  @IsUUID()
  readonly sale!: string;
}

export class WeighedLine {
  @Doc('Id of the line’s lot, as the sale lists it.')
  @IsUUID()
  readonly lot!: string;

  @Doc('What the buyer’s scale shows, including any refused part. It stays if the lot’s intake is corrected later.')
  @Optional()
  @Nested(() => StatedQuantity)
  readonly arrived?: StatedQuantity;
}

export class AcceptSale extends OnSale {
  @Doc('The lines to accept. The others stay on offer. By default, all that are on offer.')
  @Optional()
  @ListOf(() => WeighedLine, MAX_LINES)
  @ArrayMinSize(1)
  readonly lines?: readonly WeighedLine[];
}

export class ConfirmSale extends OnSale {}
export class DeclineSale extends OnSale {}
export class WithdrawSale extends OnSale {}

export class CorrectedLine extends WeighedLine {
  @Doc('How much really left, if the line was typed too high. The rest goes back into its heap. Not with `arrived`.')
  @Optional()
  @Nested(() => StatedQuantity)
  readonly sent?: StatedQuantity;

  @Doc('The line’s new price. Leave it out to keep the one that it has.')
  @Optional()
  @Nested(() => StatedPrice)
  readonly price?: StatedPrice;

  @Doc('Takes the line’s price away, unless `price` gives a new one.')
  @Optional()
  @IsBoolean()
  readonly clearPrice?: boolean;
}

export class CorrectSale extends OnSale {
  @Doc('The lines whose weight or price changes.')
  @ListOf(() => CorrectedLine, MAX_LOTS)
  @ArrayMinSize(1)
  readonly lines!: readonly CorrectedLine[];
}

export class CancelSale extends OnSale {
  @Doc('What was wrong. Only members and auditors can read it.')
  @IsText(500)
  readonly reason!: string;
}

class OnSaleCorrection extends OnSale {
  @Doc('The correction’s id.')
  @IsUUID()
  readonly correction!: string;
}

export class ConfirmSaleCorrection extends OnSaleCorrection {}
export class DropSaleCorrection extends OnSaleCorrection {}
