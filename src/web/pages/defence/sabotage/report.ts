// Prepares a sabotage report for its page, and works out what the reader can do about it.
import { notFound } from '#http';
import { maySee } from '#kernel';
import {
  defenceLogView,
  findSabotageReport,
  isAskedToCorroborate,
  type DefenceTables,
  type EvidenceRow,
  type SabotageReport,
  type SabotageRow,
} from '#defence/defence-log';
import {
  incidentsView,
  maySeeIncidents,
  findingOf,
  wholeIncidentOf,
  type IncidentRow,
  type IncidentTables,
} from '#defence/incidents';
import { incidentTitle } from '../incidents/subject.ts';
import type { Visit } from '#web/visit.ts';
import { corroborationKey } from '#defence/sabotage/sabotage.rows.ts';

/** The name of the facility or place that a report is about. */
export const sabotageSiteName = (
  visit: Pick<Visit, 'name'>,
  { facility, location }: Pick<SabotageRow, 'facility' | 'location'>,
): string => location ?? visit.name(facility ?? '');

type ReportEnding = 'unfounded' | 'confirmed' | 'unconfirmed';

/** Undefined while the report waits for witnesses. */
export function findReportEnding(
  report: Pick<SabotageRow, 'outcome' | 'state' | 'isSuspected'>,
): ReportEnding | undefined {
  if (!report.isSuspected) return 'unfounded';
  if (report.state === 'confirmed') return 'confirmed';
  return report.outcome === null ? undefined : 'unconfirmed';
}

/**
 * What the reader can do about a report:
 * - `asked`: confirm it, or say that they saw nothing
 * - `may-confirm`: confirm it, although they saw nothing or the incident is closed
 * - `witness`: add files, because they reported or confirmed it
 */
type ReadersPart = 'asked' | 'may-confirm' | 'witness';

export interface ReportSeen {
  readonly report: SabotageReport;
  /** Empty for readers who are not members. */
  readonly evidence: readonly EvidenceRow[];
  readonly part: ReadersPart | undefined;
}

const MAX_WITNESSES = 100;

function findReadersPart(
  { viewer, isPast }: Visit,
  tables: DefenceTables,
  report: SabotageReport,
): ReadersPart | undefined {
  const { person, member } = viewer;
  if (isPast || !member || person === undefined) return undefined;
  if (report.reporter === person || tables.corroboration.get(corroborationKey(report.key, person))) return 'witness';
  if (isAskedToCorroborate(tables, viewer, report)) return 'asked';
  return report.state === 'reported' ? 'may-confirm' : undefined;
}

export async function requireReport(visit: Visit): Promise<ReportSeen> {
  const id = visit.params['sabotage'] ?? '';
  return loadReport(visit, await visit.read(defenceLogView), id) ?? notFound('sabotage', id);
}

export function loadReport(visit: Visit, tables: DefenceTables, id: string): ReportSeen | undefined {
  const report = findSabotageReport(tables, visit.viewer, visit, id, { limit: MAX_WITNESSES });
  if (!report) return undefined;
  const hashes = maySee(visit.viewer, ['community']) ? report.evidence : [];
  const evidence = hashes.flatMap((hash) => tables.evidence.get(hash) ?? []);
  return { report, evidence, part: findReadersPart(visit, tables, report) };
}

/** Reports older than incidents have none. */
function lookUpIncident(tables: IncidentTables, sabotage: string): IncidentRow | undefined {
  const [alarm] = tables.alarm.scan({ sabotage });
  return alarm && wholeIncidentOf(tables, tables.incident.require(alarm.incident));
}

/** The incident whose page shows a report, if the reader may see it. */
export const findIncidentOfReport = async (visit: Visit, sabotage: string): Promise<IncidentRow | undefined> =>
  maySeeIncidents(visit.viewer) ? lookUpIncident(await visit.read(incidentsView), sabotage) : undefined;

type Titled = Pick<SabotageRow, 'facility' | 'location'> & Partial<Pick<SabotageRow, 'outcome' | 'isAccident'>>;

const endingOfReport = ({ outcome, isAccident }: Titled) => ({ state: outcome ?? 'open', isAccident }) as const;

export const findingOfReport = (report: Titled) => findingOf(endingOfReport(report));

export const reportTitle = (visit: Visit, report: Titled): string =>
  incidentTitle(visit, {
    ...endingOfReport(report),
    kinds: findingOfReport(report) ? [] : ['sabotage'],
    location: sabotageSiteName(visit, report),
  });

/** In a list, a report has its incident's name and state. Those who may not see incidents learn only the state. */
export function describeIncidentOfReport(visit: Visit, tables: IncidentTables, report: SabotageRow) {
  const incident = lookUpIncident(tables, report.key);
  return {
    title: incident && maySeeIncidents(visit.viewer) ? incidentTitle(visit, incident) : reportTitle(visit, report),
    state: incident?.state,
    incident: incident?.key ?? report.key,
  };
}

/** Where the reader finds a report: on its incident's page, or else on its own. */
export async function reportSectionPath(visit: Visit, sabotage: string): Promise<string> {
  const incident = await findIncidentOfReport(visit, sabotage);
  const page = incident ? `/incidents/${incident.key}` : `/sabotage/${sabotage}`;
  return `${page}#report-${sabotage}`;
}
