// Commands for reporting material that has left against a rule, and for answering such a report.
import { ArrayMaxSize, ArrayMinSize, ArrayUnique, IsArray, IsUUID } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsInstant, IsText, ListOf, Optional } from '#validation';
import { MAX_LINES } from '../trade/sale.events.ts';
import { LineToSell } from '../trade/trade.commands.ts';

export const MAX_EXPLANATION = 2000;
export const MAX_ATTEMPTS = 20;

export class ReportBreach {
  @Doc('The buyer’s id: an outside party without a representative for transfers.')
  @IsUUID()
  readonly to!: string;

  @Doc('All that left, each line from a different lot of our own.')
  @ListOf(() => LineToSell, MAX_LINES)
  @ArrayMinSize(1)
  readonly lines!: readonly LineToSell[];

  @Doc('When it left.')
  @IsInstant()
  readonly occurredAt!: string;

  @Doc('The `attempt` of each refusal that you got when you tried to record it. An expulsion gives none.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(MAX_ATTEMPTS)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  readonly attempts?: readonly string[];

  @Doc('How it came to leave. Every member can read it. It can be added later.')
  @Optional()
  @Personal()
  @IsText(MAX_EXPLANATION)
  readonly explanation?: string;
}

class OnReport {
  @Doc('The report’s id.')
  @IsUUID()
  readonly breach!: string;
}

export class ExplainBreach extends OnReport {
  @Doc('How it came to leave. Every member can read it.')
  @Personal()
  @IsText(MAX_EXPLANATION)
  readonly explanation!: string;
}

export class ConfirmBreachReport extends OnReport {}

export class DeclineBreachReport extends OnReport {
  @Doc('What is wrong with the report. Every member can read it.')
  @Personal()
  @IsText(MAX_EXPLANATION)
  readonly reason!: string;
}

export class WithdrawBreachReport extends OnReport {}
