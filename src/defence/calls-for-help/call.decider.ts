// Deciders for organisers: opening, changing and ending a call for help, and marking or removing its pledges.
import { gatheringRejections, isOrganiser } from '../gatherings/index.ts';
import {
  accept,
  decider,
  defined,
  instantOf,
  msOf,
  refuse,
  type Act,
  type Decision,
  type Rejection,
  type Viewer,
} from '#kernel';
import type {
  ChangeCallForHelp,
  EndCallForHelp,
  MarkPledgeArrived,
  OpenCallForHelp,
  RemovePledge,
  WrittenAppeal,
} from './call.commands.ts';
import type { Appeal, CallEvent } from './call.events.ts';
import { callFold, type Call, type KnownCall } from './call.ts';
import { callRejections as rejections } from './rejections.ts';

interface OrganiserContext extends Act {
  readonly viewer: Viewer;
  readonly isCalledOff: boolean;
}

type PreviousCall = Pick<KnownCall, 'occasion' | 'needs' | 'pledges'>;

/** Builds the text and list of needs to store for a call for help, and gives each new need a number. */
function toAppeal(written: WrittenAppeal, before?: KnownCall): Appeal {
  const { title, message, where, until, needs, isPublic = before?.isPublic } = written;
  let last = before?.lastNeed ?? 0;
  return {
    title,
    ...defined({ message }),
    ...(isPublic && { isPublic }),
    where,
    until: instantOf(msOf(until)),
    needs: needs.map(({ need, kind, what, amount, unit }) => ({
      need: need ?? ++last,
      kind,
      what,
      amount,
      ...defined({ unit }),
    })),
  };
}

function checkAppeal(
  { until, needs, isPublic }: WrittenAppeal,
  before: PreviousCall,
  { now }: Act,
): Rejection | undefined {
  if (msOf(until) <= msOf(now)) return rejections.CallEndsTooEarly();
  if (isPublic && before.occasion !== 'gathering') return rejections.OnlyGatheringShowsCall();
  const kept = needs.flatMap(({ need }) => need ?? []);
  // This check also rejects a need number that appears twice.
  if (before.needs.filter(({ need }) => kept.includes(need)).length < kept.length) return rejections.NoSuchNeed();
  return Object.values(before.pledges).every(({ need }) => kept.includes(need))
    ? undefined
    : rejections.NeedHasPledges();
}

export const openCallDecider = decider<CallEvent, Call>()({
  ...callFold,
  decide: {
    OpenCallForHelp(
      command: OpenCallForHelp,
      _,
      context: Act & { readonly obstacle: Rejection | undefined },
    ): Decision<CallEvent> {
      const fault =
        context.obstacle ?? checkAppeal(command, { occasion: command.occasion, needs: [], pledges: {} }, context);
      if (fault) return refuse(fault);
      const { occasion, subject } = command;
      const data = { call: context.newId(), occasion, subject, by: context.actor, ...toAppeal(command) };
      return accept({ type: 'CallForHelpOpened', data });
    },
  },
});

function decideIfOrganiser(
  state: Call,
  { viewer }: OrganiserContext,
  decide: (call: KnownCall) => Decision<CallEvent>,
): Decision<CallEvent> {
  if (state.status === 'absent') return refuse(rejections.NoSuchCall());
  return isOrganiser(viewer, state) ? decide(state) : refuse(gatheringRejections.NotAnOrganiser());
}

const isEnded = ({ status }: KnownCall, { isCalledOff }: OrganiserContext): boolean =>
  status === 'ended' || isCalledOff;

export const organiseCallDecider = decider<CallEvent, Call>()({
  ...callFold,
  decide: {
    /** A call whose deadline has passed can still be extended, unless it was ended or called off. */
    ChangeCallForHelp: (command: ChangeCallForHelp, state, context: OrganiserContext) =>
      decideIfOrganiser(state, context, (before) => {
        const fault = isEnded(before, context) ? rejections.CallEnded() : checkAppeal(command, before, context);
        if (fault) return refuse(fault);
        const data = { call: command.call, by: context.actor, ...toAppeal(command, before) };
        return accept({ type: 'CallForHelpChanged', data });
      }),

    EndCallForHelp: ({ call }: EndCallForHelp, state, context: OrganiserContext) =>
      decideIfOrganiser(state, context, (known) =>
        isEnded(known, context)
          ? refuse(rejections.CallEnded())
          : accept({ type: 'CallForHelpEnded', data: { call, by: context.actor } }),
      ),

    /** Allowed even if the pledge is late or the call has ended, because the help did arrive. */
    MarkPledgeArrived: ({ call, pledge, amount }: MarkPledgeArrived, state, context: OrganiserContext) =>
      decideIfOrganiser(state, context, ({ pledges: { [pledge]: pledged } }) => {
        if (!pledged) return refuse(rejections.NoSuchPledge());
        if (pledged.state === 'here') return refuse(rejections.PledgeArrivedAlready());
        const data = { call, pledge, amount: amount ?? pledged.amount, by: context.actor };
        return accept({ type: 'PledgeArrived', data });
      }),

    RemovePledge: ({ call, pledge }: RemovePledge, state, context: OrganiserContext) =>
      decideIfOrganiser(state, context, ({ pledges }) =>
        pledges[pledge]
          ? accept({ type: 'PledgeRemoved', data: { call, pledge, by: context.actor } })
          : refuse(rejections.NoSuchPledge()),
      ),
  },
});
