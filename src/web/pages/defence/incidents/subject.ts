// Loads an incident and builds its title, for pages and forms.
import { notFound } from '#http';
import { incidentById, incidentsView, nameIncident, withKindsOfParts } from '#defence/incidents';
import type { IncidentRow, NamedIncident } from '#defence/incidents';
import type { Subject } from '#web/command-form/form.page.tsx';
import type { Visit } from '#web/visit.ts';

export const incidentTitle = ({ say }: Visit, row: NamedIncident): string => nameIncident(say.language, row);

/** @param id by default, the path's `:incident` parameter */
export async function requireIncident(
  visit: Visit,
  id = visit.params['incident'] ?? '',
): Promise<Subject & { readonly row: IncidentRow }> {
  const tables = await visit.read(incidentsView);
  const row = withKindsOfParts(tables, incidentById(tables, visit.viewer, id) ?? notFound('incident', id));
  return { title: incidentTitle(visit, row), href: `/incidents/${id}`, row };
}
