import { IsIn, IsUUID } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsText, Nested, Optional } from '#validation';
import { StatedMoney } from '../payday.commands.ts';
import { SETTLEMENT_WAYS, type SettlementWay } from './settlement.events.ts';

export class StatedPay extends StatedMoney {
  @Doc('Id of the member whose pay bears it, such as another entry of the same person. By default the debtor.')
  @Optional()
  @IsUUID()
  readonly member?: string;
}

export class SettleDebt extends StatedMoney {
  @Doc('Id of the member who was paid too much.')
  @IsUUID()
  readonly member!: string;

  @Doc('The member paid it back, the community lets it go, or it is set against other pay.')
  @IsIn(SETTLEMENT_WAYS)
  readonly way!: SettlementWay;

  @Doc('Only for `set-against`: what is taken off the other pay. In the debt’s currency, it must equal `amount`.')
  @Optional()
  @Nested(() => StatedPay)
  readonly against?: StatedPay;

  @Doc('Why it is settled. Shown to members, and erased with the debtor.')
  @Personal({ about: 'member', orSender: true })
  @IsText(500)
  readonly reason!: string;
}

class OnSettlement {
  @Doc('The settlement’s id.')
  @IsUUID()
  readonly settlement!: string;
}

export class ConfirmDebtSettlement extends OnSettlement {}

export class WithdrawDebtSettlement extends OnSettlement {}
