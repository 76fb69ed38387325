// Finds incidents by kind, place and outcome. Their notes are encrypted, so they are not searched.
import type { Finder } from '#web/finder.ts';
import { maySeeIncidents } from '#defence/incidents/incidents.queries.ts';
import { wholeIncidentOf, incidentNamesIn, incidentsView, standingOf } from '#defence/incidents';
import { incidentTitle } from './subject.ts';

export const finder: Finder = {
  async defence(visit, wanted) {
    if (!maySeeIncidents(visit.viewer)) return [];
    const { states } = visit.words.incidents;
    const tables = await visit.read(incidentsView);
    const names = new Map(Object.entries(incidentNamesIn(visit.say.language).kinds));
    const found = tables.incident.find({ ...wanted, names }).rows;
    return found.map((row) => {
      const whole = wholeIncidentOf(tables, row);
      return {
        href: `/incidents/${whole.key}`,
        title: incidentTitle(visit, whole),
        texts: [whole.cause, whole.lost, whole.change],
        keywords: row.kind,
        at: whole.openedAt,
        describe: () => [states[standingOf(whole)], visit.say.day(whole.openedAt)],
      };
    });
  },
};
