// The form that confirms the approval of minutes, and shows the objections that stand against them.
import { notFound } from '#http';
import { commandForm } from '#web/command-form/command-form.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { ApproveMinutes } from '#governance/sessions/minutes/minutes.commands.ts';
import { loadSession } from '../subject.ts';
import { ObjectionsTo } from './approval.tsx';

async function loadMinutesToApprove(visit: Visit) {
  const { row, tables, href } = await loadSession(visit);
  const { key: session, title, beginsAt } = row;
  const { revision } = tables.minutes.get(session) ?? notFound('minutes', session);
  const objections = [...tables.objection.scan({ session })];
  const details = objections.length > 0 && (
    <Section title={visit.words.minutes.approval.objections}>
      <ObjectionsTo visit={visit} tables={tables} session={session} objections={objections} isReadOnly />
    </Section>
  );
  return { title: `${title}, ${visit.say.day(beginsAt)}`, href: `${href}/minutes`, revision, details };
}

export const approvalForm = commandForm(ApproveMinutes, {
  path: 'sessions/:session/approval',
  subject: loadMinutesToApprove,
  hidden: ({ revision }, { query }) => ({ revision, approvedIn: query['in'] ?? '' }),
  text: (words) => words.minutes.approval.form,
  next: ({ approvedIn }) => `/sessions/${approvedIn}`,
});
