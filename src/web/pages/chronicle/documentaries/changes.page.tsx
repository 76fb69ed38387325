// What a report says about its own figures: that they have changed, were restated, or do not follow the last report's.
import { entryLinks } from '../dashboards/links.ts';
import { laterEntriesPath } from '#web/pages/custody/ledger/links.tsx';
import { isNegative, negated, readsCommunity } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { FiguresTable } from '#web/kit/figures-table.tsx';
import { Phrase, linkTo } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { mayWrite } from '#chronicle/media';
import type { DocumentaryRow, ReportRow } from '#chronicle/documentaries';
import type { Changes, StockGap } from './changes.ts';

interface ChangesProps {
  readonly visit: Visit;
  readonly report: ReportRow;
  readonly changes: Changes;
}

export function ChangedFigures({ visit, changes: { figures } }: Omit<ChangesProps, 'report'>) {
  const { changes: words } = visit.words.documentaries;
  const { none } = visit.words.dashboards.comparison;
  if (figures.length === 0) return <p>{words.onlyMaterials}</p>;
  return (
    <FiguresTable
      rows={figures}
      columns={[
        { heading: words.figure, of: ({ name }) => name },
        { heading: words.published, of: ({ published }) => published ?? none },
        { heading: words.now({ day: visit.say.dayAndYear(visit.now) }), of: ({ now }) => <b>{now ?? none}</b> },
      ]}
    />
  );
}

export function ChangesNotice({ visit, report, changes }: ChangesProps) {
  const { changes: words, restate } = visit.words.documentaries;
  const { key, period } = report;
  return (
    <Section id="changes" class="later-entries" title={changes.areByEntries ? words.title : words.factorTitle}>
      <p>{words.kept}</p>
      <ChangedFigures visit={visit} changes={changes} />
      <p class="foot no-print">
        {changes.areByEntries && readsCommunity(visit.viewer) && (
          <a href={visit.to(laterEntriesPath(changes.position, period.to))}>{words.seeEntries}</a>
        )}
        <a href={visit.to(entryLinks.dashboard(period))}>{words.seeDashboard}</a>
        {mayWrite(visit) && !visit.isPast && <a href={`/documentaries/${key}/restatement`}>{restate.title}</a>}
      </p>
    </Section>
  );
}

interface NoteProps {
  readonly visit: Visit;
  /** Turns a path on the service into the URL to link to. */
  readonly link: (path: string) => string;
}

/** The latest comes first. Its link has a moment of its own, so `site` is only the service's address, or nothing. */
export function RestatementNotes(props: {
  readonly visit: Visit;
  readonly documentary: DocumentaryRow;
  readonly site?: string;
}) {
  const { visit, documentary, site = '' } = props;
  const { restated, seeEarlier } = visit.words.documentaries.changes;
  return (
    <>
      {documentary.restatements.toReversed().map(({ position, at }) => (
        <p class="published">
          <b>{restated({ day: visit.say.dayAndYear(at) })}</b>{' '}
          <a href={`${site}/documentaries/${documentary.key}/report?asOf=${position - 1}`}>{seeEarlier}</a>
        </p>
      ))}
    </>
  );
}

export function StockGapNote({ visit, link, gap }: NoteProps & { readonly gap: StockGap }) {
  const {
    previous,
    difference,
    isAdjacent,
    positions: [first, second],
  } = gap;
  const { changes: words } = visit.words.documentaries;
  const amounts = difference.map((one) =>
    visit.words.dashboards.changes.difference({
      amount: formatExactQuantity(visit, isNegative(one) ? negated(one) : one),
      isMore: !isNegative(one),
    }),
  );
  const report = linkTo(link(`/documentaries/${previous.key}/report`));
  return (
    <p class="published">
      <Phrase of={words.gap({ difference: visit.say.list(amounts), title: previous.title, report })} />{' '}
      {isAdjacent ? words.gapByEntries : words.gapByDays}{' '}
      {isAdjacent && readsCommunity(visit.viewer) && (
        <a href={visit.linkingTo(second).to(laterEntriesPath(first, previous.period.to))}>{words.seeEntries}</a>
      )}
    </p>
  );
}
