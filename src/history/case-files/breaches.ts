// The reports and marks that belong in a case file. They are for members: other files do not even count them as hidden.
import { attemptStream, breachStream, saleIdOf, saleStream, type BreachEvent } from '#custody';
import type { Recorded } from '#kernel';
import { readStreamEvents, type WholeLog } from '#runtime';
import { filterEventsByType } from './partial-log.ts';

type View = 'member' | 'limited';

export const keepMarksFor = <E extends Recorded>(view: View, events: readonly E[]): readonly E[] =>
  view === 'member' ? events : events.filter(({ type }) => type !== 'BreachRecorded');

const readReport = (log: WholeLog, { data }: Recorded<BreachEvent>) =>
  readStreamEvents<BreachEvent>(log, breachStream(data.breach));

/** The reports whose confirmation wrote one of these events. */
export function reportsBehind(log: WholeLog, view: View, events: readonly Recorded[]): Recorded[] {
  if (view !== 'member') return [];
  const sales = new Set(events.flatMap((event) => (event.stream === saleStream(saleIdOf(event)) ? event.stream : [])));
  const ofSales = [...sales].flatMap((stream) => readStreamEvents<BreachEvent>(log, stream));
  return filterEventsByType(ofSales, 'BreachReportConfirmed').flatMap((event) => readReport(log, event));
}

/** The reports that name a blocked offer, with their marks and cancellations. */
export function reportsOfRefusal(log: WholeLog, attempt: string): Recorded[] {
  const named = filterEventsByType(readStreamEvents<BreachEvent>(log, attemptStream(attempt)), 'BreachReported');
  const reports = named.flatMap((event) => readReport(log, event));
  const ofSales = filterEventsByType(reports, 'BreachReportConfirmed').flatMap(({ stream }) =>
    readStreamEvents(log, stream),
  );
  return [...reports, ...ofSales.filter(({ type }) => type === 'BreachRecorded' || type === 'SaleCancelled')];
}
