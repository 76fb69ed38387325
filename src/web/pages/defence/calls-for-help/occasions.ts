// Titles and links for the occasions of a call for help: incidents, gatherings and voted rallies.
import type { Occasion } from '#defence/calls-for-help';
import {
  gatheringById,
  listUpcomingGatherings,
  gatheringsView,
  isUpcomingOrRunning,
  isOrganiser,
} from '#defence/gatherings';
import { mandatesView } from '#governance';
import { incidentById, incidentsView, listWholeIncidents, wholeIncidentOf } from '#defence/incidents';
import { after, type Instant } from '#kernel';
import { incidentTitle } from '../incidents/subject.ts';
import type { Visit } from '#web/visit.ts';

export interface Cause {
  readonly occasion: Occasion;
  readonly subject: string;
}

export interface CauseDetails extends Cause {
  readonly title: string;
  readonly href: string;
  /** The default place for a new call. `until` is its default deadline. */
  readonly where: string;
  readonly until: Instant;
  /** When helpers are first needed. Omitted if they are needed now. */
  readonly from?: Instant;
  /** Set for a gathering. */
  readonly isCancelled?: boolean;
}

export const newCallPath = ({ occasion, subject }: Cause): string => `/calls-for-help/new/${occasion}/${subject}`;

export async function loadOccasionDetails(
  visit: Visit,
  { occasion, subject }: Cause,
): Promise<CauseDetails | undefined> {
  const cause = { occasion, subject };
  if (occasion === 'incident') {
    const tables = await visit.read(incidentsView);
    const own = incidentById(tables, visit.viewer, subject);
    const row = own && wholeIncidentOf(tables, own);
    const href = `/incidents/${subject}`;
    const until = after(visit.now, { hours: 12 });
    return row && { ...cause, href, title: incidentTitle(visit, row), where: row.location ?? '', until };
  }
  if (occasion === 'gathering') {
    const row = gatheringById(await visit.read(gatheringsView), subject, visit.now);
    const href = `/gatherings/${subject}`;
    if (!row) return undefined;
    const { title, where, startsAt: from, endsAt: until, state } = row;
    return { ...cause, href, title, where, from, until, isCancelled: state === 'cancelled' };
  }
  const row = (await visit.read(mandatesView)).rally.get(subject);
  return row && { ...cause, href: `/proposals/${subject}`, title: row.title, where: row.place, until: row.until };
}

/** Every incident, gathering and rally for which the reader could open a call now. */
export async function listAvailableOccasions(visit: Visit): Promise<CauseDetails[]> {
  const { viewer, now } = visit;
  const incidents = listWholeIncidents(await visit.read(incidentsView), viewer, { state: 'open' }).rows;
  const gatherings = listUpcomingGatherings(await visit.read(gatheringsView), now);
  const rallies = (await visit.read(mandatesView)).rally.list({ order: 'newest' }).rows;
  const loadDetailsOfAll = (occasion: Occasion, rows: readonly { readonly key: string }[]) =>
    rows.map(({ key }) => loadOccasionDetails(visit, { occasion, subject: key }));
  const organised = gatherings.filter((row) => isUpcomingOrRunning(row) && isOrganiser(viewer, row));
  const running = rallies.filter(({ until }) => now < until);
  const causes = [
    ...loadDetailsOfAll('incident', incidents),
    ...loadDetailsOfAll('gathering', organised),
    ...loadDetailsOfAll('rally', running),
  ];
  return (await Promise.all(causes)).filter((cause) => cause !== undefined);
}
