import { IsIn, IsInt, IsUUID, Matches, Min } from 'class-validator';
import { Doc, IsDay, ListOf, Nested, Optional } from '#validation';
import { IsMaterialCode } from '../lot-state/material-code.commands.ts';
import { CURRENCIES, PRICE_AMOUNT } from '../trade/price.ts';
import { SHARING_METHODS, type SharingMethod } from './payday.events.ts';

const MAX_PRICES = 1000;
const MAX_CURRENCIES = 20;

const IsAmount = () =>
  Matches(PRICE_AMOUNT, { message: 'amount must be a decimal number in a string, such as "12.50"' });

export class StatedMoney {
  @Doc('A decimal number in a string, such as `"1234.50"`.')
  @IsAmount()
  readonly amount!: string;

  @Doc('The ISO 4217 code, such as `BRL`.')
  @IsIn(CURRENCIES, { message: 'currency must be an ISO 4217 code, such as BRL' })
  readonly currency!: string;
}

export class StatedMaterialPrice {
  @Doc('The material’s code.')
  @IsMaterialCode()
  readonly material!: string;

  @Doc('Its price per kilogram, in the currency of `share`.')
  @IsAmount()
  readonly amount!: string;
}

export class RecordPayday {
  @Doc('The `until` of the preview. The payday covers what had been entered up to this log position.')
  @IsInt()
  @Min(1)
  readonly until!: number;

  @Doc('How the new loads are paid. By default as on the last payday, or else when they are `sold`.')
  @Optional()
  @IsIn(SHARING_METHODS)
  readonly method?: SharingMethod;

  @Doc('The amount that the new loads share by a price list (`value`), by `weight` or `equally`.')
  @Optional()
  @Nested(() => StatedMoney)
  readonly share?: StatedMoney;

  @Doc('For `value`: prices that replace the average of the new sales, or the last price. One for each material.')
  @Optional()
  @ListOf(() => StatedMaterialPrice, MAX_PRICES)
  readonly prices?: readonly StatedMaterialPrice[];

  @Doc('What is kept back. It falls on the new sales in its currency, in proportion.')
  @Optional()
  @ListOf(() => StatedMoney, MAX_CURRENCIES)
  readonly costs?: readonly StatedMoney[];
}

export class OpenPaydays {
  @Doc('The last day that members have been paid for.')
  @IsDay()
  readonly paidUntil!: string;

  @Doc('How they were paid. Unless by what was `sold`, the loads up to that day are not paid again when they are sold.')
  @IsIn(SHARING_METHODS)
  readonly method!: SharingMethod;
}

export class StrikeOutPayday {
  @Doc('The payday’s id.')
  @IsUUID()
  readonly payday!: string;
}

export class IssueStatements {
  @IsUUID()
  readonly payday!: string;
}
