// Names a workbook, and says whose figures it has and of which days.
import { formatReportDay, formatReportPeriod } from '#web/pages/chronicle/documentaries/period.ts';
import { parsePeriod } from '#http';
import { ALL_TIME, dayOf, FIRST_DAY, LAST_DAY, type Period } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { Table, Workbook } from './workbook.ts';

const todayOf = ({ say }: Visit) => dayOf(say.now, say.timeZone);

/** Undefined unless the address has one. In some lists, `from` and `to` are parties. */
export function readAskedPeriod({ query, say }: Visit): Period | undefined {
  const hasDay = [query['from'], query['to']].some((end = '') => /^\d{4}-/.test(end));
  return hasDay ? parsePeriod(query, say.timeZone) : undefined;
}

/** A total of one material or party must not be taken for that of all. */
function nameFilters(visit: Visit): string[] {
  const { material, source, search } = visit.query;
  const parties = ['buyer', 'member', 'owner', 'custodian', 'party'].map((name) => visit.query[name]);
  const names = [
    material && (visit.materialName(material) ?? material),
    ...parties.map((id) => id && visit.name(id)),
    source,
    search,
  ];
  return names.flatMap((name) => name || []);
}

const toCaption = (visit: Visit, period: string): string =>
  [
    visit.words.spreadsheets.figures.caption({ community: visit.community?.name ?? '', period }),
    ...nameFilters(visit),
  ].join(' ');

/** For a list of how things stand. */
export function nameByToday(visit: Visit, title: string, tables: readonly Table[]): Workbook {
  const today = todayOf(visit);
  return { name: `${title} ${today}`, caption: toCaption(visit, formatReportDay(visit, today)), tables };
}

/** An open end is today. */
export function namePeriod(visit: Visit, name: string, { from, to }: Period): Omit<Workbook, 'tables'> {
  const { figures } = visit.words.spreadsheets;
  const today = todayOf(visit);
  const openEnd = from > today ? from : today;
  const end = to === LAST_DAY ? openEnd : to;
  if (from === FIRST_DAY)
    return {
      name: `${name} ${figures.until({ end })}`,
      caption: toCaption(visit, figures.until({ end: formatReportDay(visit, end) })),
    };
  return {
    name: figures.fileName({ name, start: from, end }).trim(),
    caption: toCaption(visit, formatReportPeriod(visit, { from, to: end })),
  };
}

/** Puts the period into the name, and below each table. */
export function nameByPeriod(visit: Visit, title: string, tables: readonly Table[], period = ALL_TIME): Workbook {
  const { name, caption } = namePeriod(visit, title, period);
  return { name, caption, tables: tables.map((table) => ({ ...table, notes: [caption, ...(table.notes ?? [])] })) };
}
