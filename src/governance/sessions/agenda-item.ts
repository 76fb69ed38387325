// Rules for the items that members put on an ordinary session's agenda themselves.
import { accept, decider, refuse, type Act, type Decision } from '#kernel';
import { communityRejections, isMember, type Membership } from '#community';
import { findItem } from './agenda.ts';
import { sessionRejections } from './rejections.ts';
import { MAX_ITEMS, type AddAgendaItem, type WithdrawAgendaItem } from './session.commands.ts';
import { findActiveSession, sessions, type SessionEvent, type Sessions } from './session.events.ts';

interface Context extends Act {
  readonly membership: Membership;
}

/** Stewards revise an agenda as lines of text, and the item must come back from that unchanged. */
const toOneLine = (words: string): string => words.replaceAll(/\s+/g, ' ').trim();

export const agendaItemDecider = decider<SessionEvent, Sessions>()({
  ...sessions,
  name: 'agenda-items',
  decide: {
    AddAgendaItem(command: AddAgendaItem, state, context: Context): Decision<SessionEvent> {
      const { membership, actor, newId, onBehalfOf } = context;
      const found = findActiveSession(state, command.session);
      const words = toOneLine(command.words);
      if (!isMember(membership) || onBehalfOf !== undefined) return refuse(communityRejections.MembersOnly());
      if (!found) return refuse(sessionRejections.NoSuchSession());
      const { session, kind, agenda } = found;
      if (kind === 'emergency') return refuse(sessionRejections.AgendaIsCalled());
      if (findItem(agenda, words)) return refuse(sessionRejections.AlreadyOnAgenda());
      if (agenda.filter((item) => 'words' in item).length >= MAX_ITEMS) return refuse(sessionRejections.AgendaIsFull());
      return accept({
        type: 'AgendaRevised',
        data: { session, by: actor, agenda: [...agenda, { words, by: actor, id: newId('item') }] },
      });
    },

    /** Once minutes are being taken, only a steward takes an item off the agenda. */
    WithdrawAgendaItem(command: WithdrawAgendaItem, state, { actor, onBehalfOf }: Context): Decision<SessionEvent> {
      const found = findActiveSession(state, command.session);
      if (!found) return refuse(sessionRejections.NoSuchSession());
      const { session, agenda, open } = found;
      const own = findItem(agenda, toOneLine(command.words));
      if (own?.by !== actor || onBehalfOf !== undefined || open) return refuse(sessionRejections.NotYourItem());
      return accept({
        type: 'AgendaRevised',
        data: { session, by: actor, agenda: agenda.filter((item) => item !== own) },
      });
    },
  },
});
