// Finds incidents by kind, place and outcome. Their notes are encrypted, so they are not searched.
import type { Finder } from '#web/finder.ts';
import { maySeeIncidents } from '../incidents.queries.ts';
import { incidentsView } from '../index.ts';
import { incidentTitle } from './subject.ts';

export const finder: Finder = {
  async defence(visit, wanted) {
    if (!maySeeIncidents(visit.viewer)) return [];
    const { wrong, states } = visit.words.incidents;
    const { incident } = await visit.read(incidentsView);
    const found = incident.find({ ...wanted, names: new Map(Object.entries(wrong)) }).rows;
    return found.map((row) => {
      const whole = row.partOf === null ? row : incident.require(row.partOf);
      return {
        href: `/incidents/${whole.key}`,
        title: incidentTitle(visit, row),
        texts: [whole.cause, whole.lost, whole.change],
        keywords: row.kind,
        at: whole.openedAt,
        describe: () => [states[whole.state], visit.say.day(whole.openedAt)],
      };
    });
  },
};
