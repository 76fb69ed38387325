// Links to the alarm, for use on other pages.
import type { Visit } from '#web/visit.ts';

/** The alarm links on the page of a place or a facility. */
export function AlarmLinks({ visit, site }: { readonly visit: Visit; readonly site: string }) {
  const { raiseHere, plans, devices } = visit.words.incidents;
  if (!visit.viewer.member) return null;
  return (
    <p class="acts">
      {!visit.isPast && <a href={`/alarm/${site}`}>{raiseHere}</a>}
      <a href={visit.to(`/incidents/plans?site=${site}`)}>{plans.one}</a>
      <a href={visit.to(`/devices/${site}`)}>{devices.title}</a>
    </p>
  );
}
