// The form on which a guardian suspends a faulty clause.
import type { Clause } from '#community';
import { SuspendClause } from '#governance/suspensions/suspension.commands.ts';
import { notFound, type Commands } from '#http';
import { commandForm } from '#web/command-form/command-form.ts';
import { loadProtocolSubject } from '../proposals/subjects.ts';
import { clauseInWords } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';

async function loadClauseSubject(visit: Visit) {
  const { title, href, row } = await loadProtocolSubject(visit);
  const { clause = '' } = visit.params;
  const faulty = row.clauses.find(({ id }) => id === clause) ?? notFound('clause', clause);
  return { title, href, details: <p class="big">{clauseInWords(visit, faulty)}</p> };
}

const SAMPLE = { ground: 'endangers-people' } as const;

/** The clauses that the reader can suspend now. Only a dry run can tell, because no view keeps past suspensions. */
export async function listSuspendableClauses(
  visit: Visit,
  commands: Commands,
  protocol: string,
  clauses: readonly Clause[],
): Promise<Clause[]> {
  const { person } = visit.viewer;
  if (person === undefined || !visit.actsAs('guardian')) return [];
  const obstacles = await Promise.all(
    clauses.map(({ id }) =>
      commands.previewRejection(Object.assign(new SuspendClause(), SAMPLE, { protocol, clause: id }), person),
    ),
  );
  return clauses.filter((_, i) => !obstacles[i]);
}

export const suspensionForm = commandForm(SuspendClause, {
  path: 'protocols/:protocol/clauses/:clause/suspension',
  subject: loadClauseSubject,
  text: (words) => words.guardians.suspend,
  sample: () => SAMPLE,
});
