// Deciders for ordering and lifting a hold on lots. The custody module enforces holds, and only a vote can renew one.
import {
  charter,
  holdRejections as rejections,
  holdsRole,
  isHoldActive,
  isInForce,
  isSameSite,
  repeatNeedsVoteUntil,
  type Charter,
  type CharterEvent,
  type Membership,
} from '#community';
import { accept, after, decider, defined, refuse, type Act } from '#kernel';
import type { LiftHold, OrderHold } from './response.commands.ts';
import { requireOpenIncident, type ResponseContext } from './response.ts';

export const orderHoldDecider = decider<CharterEvent, Charter>()({
  ...charter,
  decide: {
    OrderHold({ hours }: OrderHold, state, { membership, actor, now, newId, ...context }: ResponseContext) {
      if (!holdsRole(membership, 'keeper') && !holdsRole(membership, 'guardian'))
        return refuse(rejections.MayNotOrderHold());
      if (!isInForce(state) || !state.rules.holds) return refuse(rejections.NoHolds());
      const { incident, place, facility, location } = requireOpenIncident(context.incident);
      if (location === undefined) return refuse(rejections.HoldNeedsPlace());
      const site = defined({ place, facility });
      const recent = state.holds?.find((one) => isSameSite(one, site) && now < repeatNeedsVoteUntil(one));
      if (recent) {
        const refusal = isHoldActive(recent, now) ? rejections.OnHoldAlready : rejections.HoldNeedsVote;
        return refuse(refusal({ hold: recent.hold }));
      }
      const data = { hold: newId(), incident, ...site, location, by: actor, until: after(now, { hours }) };
      return accept({ type: 'HoldOrdered', data });
    },
  },
});

export const liftHoldDecider = decider<CharterEvent, Charter>()({
  ...charter,
  decide: {
    LiftHold({ hold }: LiftHold, state, { membership, actor, now }: Act & { readonly membership: Membership }) {
      if (!holdsRole(membership, 'steward')) return refuse(rejections.MayNotLiftHold());
      const found = isInForce(state) ? state.holds?.find((one) => one.hold === hold) : undefined;
      if (!found) return refuse(rejections.NoSuchHold());
      if (!isHoldActive(found, now)) return refuse(rejections.HoldOver());
      const { incident, location } = found;
      return accept({ type: 'HoldLifted', data: { hold, incident, location, by: actor } });
    },
  },
});
