// The form that confirms closing a session, and lists what would be left undone.
import { commandForm } from '#web/command-form/command-form.ts';
import type { Visit } from '#web/visit.ts';
import { awaitsShowOfHands } from '#governance/show-of-hands/show-of-hands.queries.ts';
import { presenceKey } from '#governance/voting/presence.rows.ts';
import { CloseSession } from '#governance/sessions/session.commands.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { loadAgendaItems } from './agenda.ts';
import { loadSession } from './subject.ts';

async function loadSessionToClose(visit: Visit) {
  const { row, tables: sessions, ...subject } = await loadSession(visit);
  const { key: id } = row;
  const { close } = visit.words.sessions;
  const governance = await visit.read(protocolStatusView);
  const items = await loadAgendaItems(visit, row, sessions, governance);
  const undone = items.flatMap(({ proposal, words, hasOutcome, isTakenOff, isUnput }) => {
    if (proposal && (isUnput || (awaitsShowOfHands(proposal) && proposal.meeting === id)))
      return close.undecided({ title: proposal.title });
    return words !== undefined && !hasOutcome && !isTakenOff ? close.unnoted({ item: words }) : [];
  });
  if (sessions.attendee.count({ session: id, isListed: true }) === 0) undone.push(close.nobody);
  else if (!sessions.attendee.get(presenceKey(id, visit.viewer.person ?? ''))?.isListed) undone.push(close.notYou);
  const details = undone.length > 0 && (
    <ul class="ways">
      {undone.map((text) => (
        <li>{text}</li>
      ))}
    </ul>
  );
  return { ...subject, details };
}

export const closingForm = commandForm(CloseSession, {
  path: 'sessions/:session/close',
  subject: loadSessionToClose,
  text: (words) => words.sessions.close.form,
  next: ({ session }) => `/sessions/${session}/minutes`,
});
