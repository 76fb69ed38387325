// Deciders for helpers: making, confirming and withdrawing pledges. A helper needs only the call's link.
import { undertakingSettledEvent } from '#governance';
import { accept, decider, defined, instantOf, msOf, refuse, type Act, type Decision } from '#kernel';
import type { RecordedMove } from '../gatherings/index.ts';
import type { ConfirmPledge, PledgeHelp, ReleasePledge, WithdrawPledge } from './call.commands.ts';
import type { CallEvent } from './call.events.ts';
import { type Call, callFold, isOutstanding, tallyNeed } from './call.ts';
import { callRejections as rejections, MAX_PLEDGES } from './rejections.ts';
import { followMoves } from './following.ts';

interface LinkContext extends Act {
  /** Whether the command carries the correct link code for the call. */
  readonly hasLink: boolean;
}

interface OccasionContext extends LinkContext {
  readonly isCalledOff: boolean;
  readonly moves: readonly RecordedMove[];
}

interface PledgeContext extends OccasionContext {
  readonly hasAccount: boolean;
}

export const pledgeDecider = decider<CallEvent, Call>()({
  ...callFold,
  decide: {
    PledgeHelp(command: PledgeHelp, stored, context: PledgeContext): Decision<CallEvent> {
      const state = followMoves(stored, context.moves);
      const { hasLink, hasAccount, isCalledOff, now } = context;
      if (state.status === 'absent' || !hasLink) return refuse(rejections.NoSuchCall());
      if (state.status === 'ended' || isCalledOff || now >= state.until) return refuse(rejections.CallEnded());
      const { call, need, amount, name } = command;
      const needed = state.needs.find((one) => one.need === need);
      const pledges = Object.values(state.pledges);
      if (!needed) return refuse(rejections.NoSuchNeed());
      if (tallyNeed(needed, pledges, now).missing === 0) return refuse(rejections.EnoughPledged());
      if (amount > needed.amount) return refuse(rejections.PledgeTooLarge());
      const dueAt = instantOf(msOf(command.dueAt));
      if (dueAt < now || dueAt > state.until) return refuse(rejections.PledgeNotInTime());
      if (!hasAccount && name === undefined) return refuse(rejections.HelperNeedsName());
      if (pledges.length >= MAX_PLEDGES) return refuse(rejections.TooManyPledges());
      const helper = defined({ by: hasAccount ? context.actor : undefined, name });
      return accept({ type: 'HelpPledged', data: { call, pledge: context.newId(), need, amount, dueAt, ...helper } });
    },
  },
});

export const withdrawPledgeDecider = decider<CallEvent, Call>()({
  ...callFold,
  decide: {
    /** `pledge` is the id from the command's receipt, or undefined if the receipt is not genuine. */
    WithdrawPledge(
      { call }: WithdrawPledge,
      state,
      { hasLink, pledge }: LinkContext & { readonly pledge: string | undefined },
    ): Decision<CallEvent> {
      if (state.status === 'absent' || !hasLink) return refuse(rejections.NoSuchCall());
      if (pledge === undefined || !state.pledges[pledge]) return refuse(rejections.NoSuchPledge());
      if (state.pledges[pledge].state === 'here') return refuse(rejections.PledgeArrivedAlready());
      return accept({ type: 'PledgeWithdrawn', data: { call, pledge } });
    },
  },
});

export const releasePledgeDecider = decider<CallEvent, Call>()({
  ...callFold,
  decide: {
    ReleasePledge({ call, pledge }: ReleasePledge, state): Decision<CallEvent> {
      const pledged = state.status === 'absent' ? undefined : state.pledges[pledge];
      if (!pledged || !isOutstanding(pledged))
        return refuse(rejections.NoSuchPledge(), undertakingSettledEvent(pledge));
      return accept({ type: 'PledgeWithdrawn', data: { call, pledge, because: 'left' } });
    },
  },
});

export const confirmPledgeDecider = decider<CallEvent, Call>()({
  ...callFold,
  decide: {
    /** Allowed even if others have covered the need since, because this helper was asked. */
    ConfirmPledge(
      { call }: ConfirmPledge,
      stored,
      context: OccasionContext & { readonly pledge: string | undefined },
    ): Decision<CallEvent> {
      const { hasLink, isCalledOff, pledge = '', now } = context;
      const state = followMoves(stored, context.moves);
      if (state.status === 'absent' || !hasLink) return refuse(rejections.NoSuchCall());
      const pledged = state.pledges[pledge];
      if (!pledged) return refuse(rejections.NoSuchPledge());
      if (state.status === 'ended' || isCalledOff || now >= state.until) return refuse(rejections.CallEnded());
      if (pledged.state !== 'unconfirmed') return refuse(rejections.PledgeCountsAlready());
      return accept({ type: 'PledgeConfirmed', data: { call, pledge, dueAt: pledged.dueAt } });
    },
  },
});
