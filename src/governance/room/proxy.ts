// A proxy: a delegation for the votes in one meeting's room. Members can always see who named whom.
import { isForCouncil, isInForce } from '#community';
import { decider, refuse, type Decision } from '#kernel';
import { delegationDecider, proxyScope, type DelegationEvent, type Delegations } from '../delegation/delegation.ts';
import { whyMeetingCannotVote, type Meeting } from './notice.ts';
import type { NameProxy } from './room.commands.ts';
import { councilRejections } from '../proposal-state/council.ts';

type Context = Parameters<typeof delegationDecider.decide.GiveDelegation>[2] & {
  readonly meeting: Meeting | undefined;
};

export const proxyDecider = decider<DelegationEvent, Delegations>()({
  ...delegationDecider,
  decide: {
    NameProxy({ session, to }: NameProxy, state, context: Context): Decision<DelegationEvent> {
      const { charter, meeting, now } = context;
      if (meeting && isForCouncil(meeting)) return refuse(councilRejections.NoProxyInCouncil());
      const obstacle = isInForce(charter) && whyMeetingCannotVote(meeting, charter.rules, now);
      if (obstacle) return refuse(obstacle);
      return delegationDecider.decide.GiveDelegation({ scope: proxyScope(session), to, named: true }, state, context);
    },
  },
});
