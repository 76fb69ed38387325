// The form on which a guardian suspends a faulty clause.
import type { Clause } from '#community';
import { SuspendClause } from '../suspension.commands.ts';
import { notFound } from '#http';
import { commandForm } from '#web/command-form/command-form.ts';
import { loadProtocolSubject } from '../../proposals/pages/subjects.ts';
import { clauseInWords } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';

async function loadClauseSubject(visit: Visit) {
  const { title, href, row } = await loadProtocolSubject(visit);
  const { clause = '' } = visit.params;
  const faulty = (row.clauses as readonly Clause[]).find(({ id }) => id === clause) ?? notFound('clause', clause);
  return { title, href, details: <p class="big">{clauseInWords(visit, faulty)}</p> };
}

export const suspensionForm = commandForm(SuspendClause, {
  path: 'protocols/:protocol/clauses/:clause/suspension',
  subject: loadClauseSubject,
  text: (words) => words.guardians.suspend,
  sample: () => ({ ground: 'endangers-people' }) as const,
});
