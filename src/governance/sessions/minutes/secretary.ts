// Rules for naming who takes the minutes, for beginning them when nobody opened the session, and for correcting its
// title. These are in the stream of sessions, because they also concern the next one of a series.
import { isInForce } from '#community';
import { accept, decider, defined, refuse, type Decision } from '#kernel';
import { sessionRejections } from '../rejections.ts';
import type { SessionEvent } from '../session.events.ts';
import { mayChair } from '../session.ts';
import type { BeginMinutesAfterwards, CorrectSessionTitle, NameSecretary } from './minutes.commands.ts';
import { lastPosition, mayWrite, type MinutesContext } from './minutes.ts';
import { minutesRejections } from './rejections.ts';

export const secretaryDecider = decider<SessionEvent, number>()({
  ...lastPosition,
  name: 'secretary',
  decide: {
    NameSecretary({ session: id, who, following }: NameSecretary, _, context: MinutesContext): Decision<SessionEvent> {
      const { session, minutes, isMemberNamed, charter, membership, actor, onBehalfOf } = context;
      if (!session || session.state === 'called-off') return refuse(sessionRejections.NoSuchSession());
      if (!isInForce(charter) || onBehalfOf !== undefined || !mayChair('ordinary', charter, membership))
        return refuse(sessionRejections.MayNotConvene());
      if (minutes?.state === 'approved') return refuse(minutesRejections.MinutesAreApproved());
      if (who !== undefined && !isMemberNamed) return refuse(minutesRejections.SecretaryIsNoMember());
      if (following && (!session.series || session.followedBy !== null))
        return refuse(sessionRejections.DoesNotRepeat());
      return accept({
        type: 'SecretaryNamed',
        data: { session: id, by: actor, ...defined({ secretary: who }), ...(following && { following }) },
      });
    },

    CorrectSessionTitle(command: CorrectSessionTitle, _, context: MinutesContext): Decision<SessionEvent> {
      const { session: id, title } = command;
      const { session, minutes, actor } = context;
      if (!session || session.state === 'called-off') return refuse(sessionRejections.NoSuchSession());
      if (!mayWrite(session, context)) return refuse(sessionRejections.MayNotConvene());
      if (minutes?.state === 'approved') return refuse(minutesRejections.MinutesAreApproved());
      if (title === session.title) return accept();
      return accept({ type: 'SessionTitleCorrected', data: { session: id, by: actor, title } });
    },

    BeginMinutesAfterwards(
      { session: id }: BeginMinutesAfterwards,
      _,
      context: MinutesContext & { readonly began: number },
    ): Decision<SessionEvent> {
      if (!context.session) return refuse(sessionRejections.NoSuchSession());
      if (!mayWrite(context.session, context)) return refuse(sessionRejections.MayNotConvene());
      if (context.session.state !== 'never-opened') return refuse(minutesRejections.WasNotLeftUnopened());
      return accept({ type: 'MinutesBegunAfterwards', data: { session: id, by: context.actor, began: context.began } });
    },
  },
});
