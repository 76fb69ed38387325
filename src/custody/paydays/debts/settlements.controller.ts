// API routes for settling debts.
import { Controller, Get, Post } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  notFound,
  PathId,
  Reading,
  Rejects,
  Secrets,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { settlementRejections } from './rejections.ts';
import { ConfirmDebtSettlement, SettleDebt, WithdrawDebtSettlement } from './settlement.commands.ts';
import { SETTLEMENT, showSettlement } from './settlements.schemas.ts';
import { settlementsView } from './settlements.view.ts';

@Controller('debt-settlements')
export class DebtSettlementsController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Settle a debt',
    'For keepers and stewards. It covers what a member was paid too much, as the next payday’s preview shows it: `carried`, less her corrections. It counts on that payday, once a second keeper or steward has confirmed it, if there is one.',
  )
  @Creates()
  @Rejects(
    'MayNotSettleDebt',
    'AmountNotPayable',
    'NothingToSettle',
    'OtherPayNeeded',
    'AmountsDiffer',
    'MoreThanTheDebt',
    'MoreThanThePay',
  )
  settle(@Command(SettleDebt) command: SettleDebt, @Acting() acting: Acting, @Viewing() { roles }: Viewer) {
    // Encrypting the reason makes a key for whatever id is sent, before the decider is asked.
    if (!roles.includes('keeper') && !roles.includes('steward')) throw settlementRejections.MayNotSettleDebt();
    return this.commands.run(command, acting);
  }

  @Post(':settlement/confirmation')
  @ForLinkedPersons()
  @Describes('Confirm a settlement', 'For another keeper or steward, and never the debtor.')
  @Rejects('NoSuchSettlement', 'MayNotConfirmSettlement', 'SettlementNotOpen')
  confirm(@Command(ConfirmDebtSettlement) command: ConfirmDebtSettlement, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':settlement/withdrawal')
  @ForLinkedPersons()
  @Describes('Withdraw or decline a settlement', 'For keepers and stewards, until a payday takes it into account.')
  @Rejects('NoSuchSettlement', 'MayNotWithdrawSettlement', 'SettlementNotOpen')
  withdraw(@Command(WithdrawDebtSettlement) command: WithdrawDebtSettlement, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get(':settlement')
  @ForLinkedPersons()
  @Describes('Get a settlement', 'For members. A payday and its preview list theirs.')
  @Answers('DebtSettlement', SETTLEMENT)
  @Rejects('MembersOnly')
  async one(
    @PathId('settlement', 'The settlement’s id.') id: string,
    @Reading() at: Reading,
    @Viewing() viewer: Viewer,
  ) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(settlementsView, at);
    const row = tables.settlement.get(id) ?? notFound('settlement', id);
    return answer(position, showSettlement(row, this.secrets));
  }
}
