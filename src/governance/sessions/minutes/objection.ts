// Rules for objecting to minutes. An objection blocks nothing, goes to no judge and is no part of the approved text.
import { communityRejections, isMember } from '#community';
import { accept, decider, defined, refuse, type Decision } from '#kernel';
import { sessionRejections } from '../rejections.ts';
import type { ObjectToMinutes, WithdrawMinutesObjection } from './minutes.commands.ts';
import type { MinutesEvent } from './minutes.events.ts';
import { lastPosition, type MinutesContext } from './minutes.ts';
import { minutesRejections } from './rejections.ts';

export const objectionDecider = decider<MinutesEvent, number>()({
  ...lastPosition,
  name: 'minutes-objections',
  decide: {
    ObjectToMinutes(command: ObjectToMinutes, _, context: MinutesContext): Decision<MinutesEvent> {
      const { session, agreement, statement } = command;
      const { minutes, ownObjections = [], membership, actor, newId, onBehalfOf } = context;
      if (!isMember(membership) || onBehalfOf !== undefined) return refuse(communityRejections.MembersOnly());
      if (!minutes) return refuse(sessionRejections.HasNoMinutes());
      if (agreement !== undefined && !context.agreement) return refuse(minutesRejections.NoSuchAgreement());
      if (ownObjections.some((one) => one.agreement === (agreement ?? null)))
        return refuse(minutesRejections.ObjectionStands());
      return accept({
        type: 'MinutesObjectedTo',
        data: { session, objection: newId(), by: actor, ...defined({ agreement }), statement },
      });
    },

    /** Whoever has left can still withdraw their own. */
    WithdrawMinutesObjection(
      { session, objection }: WithdrawMinutesObjection,
      _,
      { ownObjections = [], actor, onBehalfOf }: MinutesContext,
    ): Decision<MinutesEvent> {
      return ownObjections.some(({ key }) => key === objection) && onBehalfOf === undefined
        ? accept({ type: 'MinutesObjectionWithdrawn', data: { session, objection, by: actor } })
        : refuse(minutesRejections.NotYourObjection());
    },
  },
});
