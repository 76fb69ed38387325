// Loads an incident and builds its title, for pages and forms.
import { notFound } from '#http';
import { incidentById, incidentsView, withKindsOfParts, type IncidentKind, type IncidentRow } from '../index.ts';
import type { Subject } from '#web/command-form/form.page.tsx';
import type { Visit } from '#web/visit.ts';

/** The kinds of all the incident's alarms. An injury always comes first, even if it was reported later. */
export const kindsByUrgency = ({ kinds }: IncidentRow): IncidentKind[] =>
  kinds.toSorted((a, b) => Number(b === 'hurt') - Number(a === 'hurt'));

/** For example `Injury and leak at East yard`. An alarm of no particular kind is named only if there is no other. */
export function incidentTitle({ words: { incidents }, say }: Visit, row: IncidentRow): string {
  const kinds = kindsByUrgency(row).filter((kind) => kind !== 'other' || row.kinds.length === 1);
  const what = say.list(kinds.map((kind) => incidents.wrong[kind]));
  return incidents.named({ what, place: row.location ?? undefined });
}

/** Loads the incident named by the path's `:incident` parameter. */
export async function requireIncident(visit: Visit): Promise<Subject & { readonly row: IncidentRow }> {
  const id = visit.params['incident'] ?? '';
  const tables = await visit.read(incidentsView);
  const row = withKindsOfParts(tables, incidentById(tables, visit.viewer, id) ?? notFound('incident', id));
  return { title: incidentTitle(visit, row), href: `/incidents/${id}`, row };
}
