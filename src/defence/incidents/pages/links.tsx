// Links to the alarm and to incidents, for use on other pages.
import type { ComponentChildren } from 'preact';
import { assetPath } from '#http';
import type { Sentence } from '#messages';
import { incidentsView, listWholeIncidents, maySeeIncidents } from '../index.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { linkTo } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { IncidentList, MOST_OPEN, RaiseAlarmButton } from './list.page.tsx';
import { incidentTitle } from './subject.ts';

const MOST_SHOWN = 5;

/** Picks one open incident for a headline, preferring one with an injury. */
export async function buildIncidentHeadline(visit: Visit): Promise<readonly Sentence[]> {
  if (!maySeeIncidents(visit.viewer)) return [];
  const { rows } = listWholeIncidents(await visit.read(incidentsView), visit.viewer, { state: 'open' }, {});
  const row = rows.find(({ kinds }) => kinds.includes('hurt')) ?? rows[0];
  return row ? [[linkTo(visit.to(`/incidents/${row.key}`))(incidentTitle(visit, row), 'strong'), '.']] : [];
}

export async function renderOpenIncidentsSection(visit: Visit): Promise<ComponentChildren> {
  if (!maySeeIncidents(visit.viewer)) return null;
  const { incidents: words } = visit.words;
  const tables = await visit.read(incidentsView);
  const { rows } = listWholeIncidents(tables, visit.viewer, { state: 'open' }, { limit: MOST_OPEN });
  return (
    <Section class="lead" title={words.list.heading({ count: rows.length })}>
      <IncidentList visit={visit} rows={rows.slice(0, MOST_SHOWN)} />
      <p class="acts">
        <RaiseAlarmButton visit={visit} />
        <a href={visit.to('/incidents')}>{words.list.all}</a>
      </p>
      <script type="module" src={assetPath('alarm-copy.island.js')} />
    </Section>
  );
}

/** The alarm links on the page of a place or a facility. */
export function AlarmLinks({ visit, site }: { readonly visit: Visit; readonly site: string }) {
  const { raiseHere, plans } = visit.words.incidents;
  if (!visit.viewer.member) return null;
  return (
    <p class="acts">
      {!visit.isPast && <a href={`/alarm/${site}`}>{raiseHere}</a>}
      <a href={visit.to(`/incidents/plans?site=${site}`)}>{plans.one}</a>
    </p>
  );
}

/** Links a sabotage report's page to its incident. Reports made before incidents were introduced have none. */
export async function incidentLinkForReport(visit: Visit, sabotage: string): Promise<ComponentChildren> {
  const [alarm] = maySeeIncidents(visit.viewer) ? (await visit.read(incidentsView)).alarm.scan({ sabotage }) : [];
  return (
    alarm && (
      <p class="acts">
        <ButtonLink variant="secondary" href={visit.to(`/incidents/${alarm.incident}`)}>
          {visit.words.incidents.see}
        </ButtonLink>
      </p>
    )
  );
}
