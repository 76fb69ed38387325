// The form that confirms closing a session, and lists what would be left undone.
import { notFound } from '#http';
import { commandForm } from '#web/command-form/command-form.ts';
import type { Visit } from '#web/visit.ts';
import { CloseSession } from '../session.commands.ts';
import { protocolStatusView } from '../../protocol-status/protocol-status.view.ts';
import { sessionsView } from '../sessions.view.ts';
import { loadAgendaItems } from './agenda.ts';

async function loadSessionToClose(visit: Visit) {
  const id = visit.params['session'] ?? '';
  const sessions = await visit.read(sessionsView);
  const row = sessions.session.get(id) ?? notFound('session', id);
  const { close } = visit.words.sessions;
  const items = await loadAgendaItems(visit, row, sessions, await visit.read(protocolStatusView));
  const undone = items.flatMap(({ hands, proposal, words, note, agreements, isUnput }) => {
    if (proposal && (hands || isUnput)) return close.undecided({ title: proposal.title });
    return words !== undefined && note === undefined && agreements.length === 0 ? close.unnoted({ item: words }) : [];
  });
  if (sessions.attendance.get(id)?.present === 0) undone.push(close.nobody);
  const details = undone.length > 0 && (
    <ul class="ways">
      {undone.map((text) => (
        <li>{text}</li>
      ))}
    </ul>
  );
  return { title: row.title, href: `/sessions/${id}`, details };
}

export const closingForm = commandForm(CloseSession, {
  path: 'sessions/:session/close',
  subject: loadSessionToClose,
  text: (words) => words.sessions.close.form,
  next: ({ session }) => `/sessions/${session}/minutes`,
});
