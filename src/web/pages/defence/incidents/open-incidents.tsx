// The open incidents as banners, each saying what it still needs.
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Visit } from '#web/visit.ts';
import { defenceLogView } from '#defence/defence-log';
import { listIncidentTasks, responseView } from '#defence/response';
import {
  incidentsView,
  isEmergency,
  listIncidentAlarms,
  listIncidentParts,
  listWholeIncidents,
} from '#defence/incidents';
import type { IncidentRow } from '#defence/incidents';
import { incidentTitle } from './subject.ts';

const MAX_OPEN = 500;

export interface OpenIncidents {
  readonly count: number;
  readonly shown: readonly {
    readonly row: IncidentRow;
    readonly needs: readonly string[];
    readonly isEmergency: boolean;
  }[];
}

/** A sentence each for the tasks that nobody has taken and the witnesses who are missing. */
async function describeIncidentNeeds(visit: Visit, row: IncidentRow): Promise<string[]> {
  const tables = await visit.read(incidentsView);
  const response = await visit.read(responseView);
  const { sabotage: reports } = await visit.read(defenceLogView);
  const all = [row, ...listIncidentParts(tables, row)];
  const untaken = all.flatMap((one) => listIncidentTasks(response, one)).filter(({ state }) => state === 'open');
  const unconfirmed = all
    .flatMap((one) => listIncidentAlarms(tables, one))
    .flatMap(({ sabotage }) => (sabotage === null ? [] : (reports.get(sabotage) ?? [])))
    .find(({ awaitsWitnesses }) => awaitsWitnesses);
  const { response: words, defence } = visit.words;
  return [
    ...(untaken.length > 0 ? [words.untaken({ count: untaken.length })] : []),
    ...(unconfirmed ? [`${defence.missing({ count: unconfirmed.needed - unconfirmed.corroborations })}.`] : []),
  ];
}

/** Injuries come first, and then the newest incidents. */
export async function loadOpenIncidents(visit: Visit, most = 3): Promise<OpenIncidents> {
  const tables = await visit.read(incidentsView);
  const { rows } = listWholeIncidents(tables, visit.viewer, { state: 'open' }, { limit: MAX_OPEN });
  const first = rows.toSorted((a, b) => Number(b.kinds.includes('hurt')) - Number(a.kinds.includes('hurt')));
  const shown = first.slice(0, most).map(async (row) => ({
    row,
    needs: await describeIncidentNeeds(visit, row),
    isEmergency: isEmergency(tables, row),
  }));
  return { count: rows.length, shown: await Promise.all(shown) };
}

interface Props {
  readonly visit: Visit;
  readonly incidents: OpenIncidents;
  /** Only the title and the button, for a page that is about something else. */
  readonly isBrief?: boolean;
}

export function IncidentBanners({ visit, incidents, isBrief }: Props) {
  const { list, help, finding } = visit.words.incidents;
  return (
    <>
      {incidents.shown.map(({ row, needs, ...shown }) => (
        <div class="yours incident-banner">
          <div>
            <h2>
              <a href={visit.to(`/incidents/${row.key}`)}>{incidentTitle(visit, row)}</a>
            </h2>
            {!isBrief && <p>{[list.since({ when: visit.formatDayAndTime(row.openedAt) }), ...needs].join(' ')}</p>}
          </div>
          {visit.viewer.member && !visit.isPast && (
            <ButtonLink href={`/incidents/${row.key}`}>{shown.isEmergency ? help : finding.whatDoYouKnow}</ButtonLink>
          )}
        </div>
      ))}
      {incidents.count > incidents.shown.length && (
        <p class="when">
          <a href={visit.to('/incidents')}>{list.allOpen}</a>
        </p>
      )}
    </>
  );
}
