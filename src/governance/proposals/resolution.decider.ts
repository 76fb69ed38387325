// Lets a steward mark a resolution as done, and take that back. This goes on the charter's stream, so that it cannot
// race with a vote that ends the resolution.
import {
  charter,
  communityRejections,
  findResolution,
  holdsRole,
  isInForce,
  type Charter,
  type CharterEvent,
  type Membership,
  type Resolution,
} from '#community';
import { accept, decider, refuse, type Act, type Decision } from '#kernel';
import { resolutionRejections } from '../proposal-state/resolutions.ts';
import type { MarkResolutionDone, ReopenResolution } from './resolution.commands.ts';

type Context = { readonly membership: Membership } & Act;

/** Runs `decide` if the actor is a steward and no vote has ended the resolution; otherwise refuses. */
function withResolution(
  proposal: string,
  state: Charter,
  { membership }: Context,
  decide: (resolution: Resolution) => Decision<CharterEvent>,
): Decision<CharterEvent> {
  if (!holdsRole(membership, 'steward')) return refuse(communityRejections.StewardRequired());
  const resolution = isInForce(state) ? findResolution(state.resolutions, proposal) : undefined;
  return resolution ? decide(resolution) : refuse(resolutionRejections.NoSuchResolution());
}

export const resolutionDecider = decider<CharterEvent, Charter>()({
  ...charter,
  name: 'resolution',
  decide: {
    MarkResolutionDone({ proposal, note }: MarkResolutionDone, state, context: Context): Decision<CharterEvent> {
      return withResolution(proposal, state, context, ({ once, isDone }) => {
        if (!once) return refuse(resolutionRejections.StandingResolution());
        if (isDone) return refuse(resolutionRejections.ResolutionDoneAlready());
        return accept({ type: 'ResolutionDone', data: { proposal, by: context.actor, note } });
      });
    },

    ReopenResolution({ proposal }: ReopenResolution, state, context: Context): Decision<CharterEvent> {
      return withResolution(proposal, state, context, ({ isDone }) => {
        if (!isDone) return refuse(resolutionRejections.ResolutionNotDone());
        return accept({ type: 'ResolutionReopened', data: { proposal, by: context.actor } });
      });
    },
  },
});
