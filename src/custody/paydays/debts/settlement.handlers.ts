import { CommandHandler } from '@nestjs/cqrs';
import { loadRoleHolders, type Office } from '#community';
import { DeciderHandler } from '#http';
import type { Load, StreamsOf } from '#runtime';
import { workOutPayday } from '../next-payday.ts';
import { PAYDAYS } from '../payday.events.ts';
import { readerOf } from '../view-reader.ts';
import { paydaysFold } from '../payday.ts';
import { settlementRejections } from './rejections.ts';
import { ConfirmDebtSettlement, SettleDebt, WithdrawDebtSettlement } from './settlement.commands.ts';
import { settlementStream } from './settlement.events.ts';
import { answeringDecider, settlingDecider } from './settlement.ts';
import { listOfficers } from './who-may.ts';

const OFFICES: readonly Office[] = ['keeper', 'steward'];

function loadContext(_: object, load: Load) {
  const holders = new Map(OFFICES.map((office) => [office, loadRoleHolders(office, load)]));
  return { holdersOf: (office: Office) => holders.get(office) ?? [], paydays: load(paydaysFold, PAYDAYS) };
}

@CommandHandler(SettleDebt)
export class SettleDebtHandler extends DeciderHandler(settlingDecider, SettleDebt, {
  stream: (_, act) => settlementStream(act.newId()),
  async context(command, load, { actor, now }) {
    const context = loadContext(command, load);
    // Working out a payday is slow, so ask first.
    if (!listOfficers(context.holdersOf).includes(actor)) throw settlementRejections.MayNotSettleDebt();
    const until = Math.max(load.positionAt(now), context.paydays.changedAt);
    return { ...context, next: await workOutPayday(readerOf(load), until, now, {}) };
  },
}) {}

const answering: StreamsOf<typeof answeringDecider> = {
  stream: ({ settlement }) => settlementStream(settlement),
  context: loadContext,
};

@CommandHandler(ConfirmDebtSettlement)
export class ConfirmDebtSettlementHandler extends DeciderHandler(answeringDecider, ConfirmDebtSettlement, answering) {}

@CommandHandler(WithdrawDebtSettlement)
export class WithdrawDebtSettlementHandler extends DeciderHandler(
  answeringDecider,
  WithdrawDebtSettlement,
  answering,
) {}
