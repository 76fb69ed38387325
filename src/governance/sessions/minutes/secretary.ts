// Rules for naming who takes the minutes, for beginning them when nobody opened the session, and for correcting its
// title and items. These are in the stream of sessions, because they also concern the next one of a series.
import { isInForce } from '#community';
import { accept, decider, defined, refuse, type Decision } from '#kernel';
import { itemIdOf } from '../agenda.ts';
import { sessionRejections } from '../rejections.ts';
import type { SessionEvent } from '../session.events.ts';
import { mayChair } from '../session.ts';
import type {
  BeginMinutesAfterwards,
  CorrectSessionItem,
  CorrectSessionTitle,
  NameSecretary,
} from './minutes.commands.ts';
import { lastPosition, mayWrite, type MinutesContext } from './minutes.ts';
import { minutesRejections } from './rejections.ts';

/** Runs `decide` if the actor may correct the session's headings now; otherwise refuses. */
function withCorrectable(
  context: MinutesContext,
  decide: (session: NonNullable<MinutesContext['session']>) => Decision<SessionEvent>,
): Decision<SessionEvent> {
  const { session, minutes } = context;
  if (!session || session.state === 'called-off') return refuse(sessionRejections.NoSuchSession());
  if (!mayWrite(session, context)) return refuse(sessionRejections.MayNotConvene());
  return minutes?.state === 'approved' ? refuse(minutesRejections.MinutesAreApproved()) : decide(session);
}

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
      return withCorrectable(context, (session) =>
        title === session.title
          ? accept()
          : accept({ type: 'SessionTitleCorrected', data: { session: id, by: context.actor, title } }),
      );
    },

    /** Unlike a revision of the agenda, this is possible after the session, and adds and removes nothing. */
    CorrectSessionItem(command: CorrectSessionItem, _, context: MinutesContext): Decision<SessionEvent> {
      const { session, itemId, words } = command;
      return withCorrectable(context, ({ agenda: before }) => {
        const item = before.find((one) => itemIdOf(one) === itemId);
        if (!item || !('words' in item)) return refuse(sessionRejections.NoSuchItem());
        if (item.words === words) return accept();
        const agenda = before.map((one) => (one === item ? { words, id: itemId } : one));
        return accept({ type: 'AgendaRevised', data: { session, by: context.actor, agenda } });
      });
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
