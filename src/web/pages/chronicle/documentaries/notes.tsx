// Gathers what stands above a report's figures, on the site and in a download.
import type { VNode } from 'preact';
import type { Visit } from '#web/visit.ts';
import { isReport, type DocumentaryRow, type DocumentaryTables } from '#chronicle/documentaries';
import { findChanges, findStockGap } from './changes.ts';
import { ChangesNotice, RestatementNotes, StockGapNote } from './changes.page.tsx';

/** @param site the service's address, for a download. That says that its figures have changed, but keeps to them. */
export async function renderReportNotes(
  visit: Visit,
  documentary: DocumentaryRow,
  present: DocumentaryTables,
  site?: string,
): Promise<VNode> {
  const report = isReport(documentary) ? documentary : undefined;
  const changes = report && (await findChanges(visit, report));
  const gap = report && (await findStockGap(visit, report, present));
  const link = (path: string): string => (site === undefined ? visit.to(path) : site + path);
  const { changes: words, copy } = visit.words.documentaries;
  const replaced = present.documentary
    .get(documentary.key)
    ?.restatements.find(({ position }) => position > visit.position);
  return (
    <>
      {replaced && (
        <p class="published">
          <b>{words.replaced({ day: visit.say.dayAndYear(replaced.at) })}</b>{' '}
          <a href={`${site ?? ''}/documentaries/${documentary.key}/report`}>{words.seeCurrent}</a>
        </p>
      )}
      <RestatementNotes visit={visit} documentary={documentary} site={site ?? ''} />
      {gap && <StockGapNote visit={visit} link={link} gap={gap} />}
      {changes &&
        (site === undefined ? (
          <ChangesNotice visit={visit} report={report} changes={changes} />
        ) : (
          <p class="published">
            <b>{words.title}.</b> <a href={link(`/documentaries/${report.key}/report`)}>{copy.online}</a>
          </p>
        ))}
    </>
  );
}
