// Builds a download's proof record: the log entries it can prove, and the figures it can only assert.
import type { BundleRecord, StatedFigure } from '#chronicle/documentaries/bundle';
import { inMood, protocolStatusView, type Milestone } from '#governance';
import type { Excerpt } from '#history/proofs';
import type { PublishedStory, QuoteKind } from '#chronicle/stories';
import type { Resolved } from '#chronicle/stories/story-resolver.service.ts';
import { describeQuote, formatQuoteTitle } from '../stories/wording.ts';
import type { Visit } from '#web/visit.ts';
import type { OfflineCopy } from './copy.page.tsx';
import { listSignedFigures } from './figures.ts';
import { listOlderSignedFigures } from './older-figures.tsx';
import { formatReportPeriod } from './period.ts';
import type { Report } from './report.ts';

type Chapters = readonly Resolved<PublishedStory>[];

/**
 * For each kind of quote, the public log entry (milestone) that proves it. Quoted totals and refusals cannot be proven.
 */
const PROVEN_BY: Readonly<Partial<Record<QuoteKind, Milestone>>> = {
  vote: 'vote-decided',
  protocol: 'protocol-enacted',
};

async function findProvableEntries(visit: Visit, chapters: Chapters, report: Report | undefined) {
  const { milestone, proposal } = await visit.read(protocolStatusView);
  const quoted = chapters
    .flatMap(({ quotes }) => quotes)
    .flatMap(({ kind, subject, position }) => {
      const earlier = [...milestone.scan({ about: subject })].filter(({ since }) => since <= position);
      return earlier.findLast(({ what }) => what === PROVEN_BY[kind]) ?? [];
    });
  const enacted = report
    ? [...milestone.scan({ what: 'protocol-enacted' })].filter(
        ({ since }) => since > report.start && since <= report.end,
      )
    : [];
  const votes = report?.votes ?? [];
  const certified = [
    ...quoted
      .filter(({ what }) => what === 'vote-decided')
      .map(({ about, since }) => {
        const row = proposal.getAt(about, since);
        // The list of proofs says what each vote was on, in the words that were put to it.
        return { proposal: about, position: since, title: row ? inMood(row, 'done').title : about };
      }),
    ...votes,
  ];
  return {
    positions: [...[...chapters, ...quoted, ...enacted].map(({ since }) => since), ...votes.map((one) => one.position)],
    titles: Object.fromEntries(certified.map((one) => [one.proposal, one.title])),
    votedTitles: Object.fromEntries(certified.map((one) => [one.position, one.title])),
  };
}

function listUnprovenFigures(visit: Visit, chapters: Chapters, report: Report | undefined): StatedFigure[] {
  const quoted = chapters
    .flatMap(({ quotes }) => quotes)
    .flatMap((quote) => {
      if (!quote.original || PROVEN_BY[quote.kind]) return [];
      return {
        position: quote.position,
        text: `${formatQuoteTitle(visit, quote)}: ${describeQuote(visit, quote.original)}`,
      };
    });
  if (!report) return quoted;
  const { figures, period } = report;
  const named =
    'totals' in figures ? listOlderSignedFigures(visit, figures) : listSignedFigures(visit, figures.dashboard);
  const reported = named.map(([name, figure]) => ({
    position: figures.position,
    text: `${formatReportPeriod(visit, period)}. ${name}: ${figure}`,
  }));
  return [...reported, ...quoted];
}

export async function buildBundleRecord(
  { visit, documentary: { key, title, period } }: OfflineCopy,
  chapters: Chapters,
  report: Report | undefined,
  prove: (positions: readonly number[]) => Promise<Excerpt>,
): Promise<BundleRecord> {
  const { positions, titles, votedTitles } = await findProvableEntries(visit, chapters, report);
  return {
    documentary: key,
    title,
    community: visit.community?.name ?? '',
    position: visit.position,
    at: visit.now,
    timeZone: visit.say.timeZone,
    period,
    titles,
    votedTitles,
    figures: listUnprovenFigures(visit, chapters, report),
    ...(await prove(positions)),
  };
}
