// Formats quotes as text: the quoted figure, and what has changed since.
import type { Quantity } from '#kernel';
import type { Quoted, QuotedProtocol, QuotedTotal, QuotedTotalName, QuotedVote } from '#chronicle/stories';
import type { ResolvedQuote } from '#chronicle/stories/story-resolver.service.ts';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { nameInSentence } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';

/** Never rounds, so that the figure can be compared with the ledger. */
export const formatExactFigure = (visit: Visit, figure: Quantity | number): string =>
  typeof figure === 'number' ? visit.say.number(figure) : formatExactQuantity(visit, figure);

export const formatRoundedFigure = (visit: Visit, figure: Quantity | number): string =>
  typeof figure === 'number' ? visit.say.number(figure) : visit.formatQuantity(figure);

/** Published reports contain this wording, so it stays the same for things that are counted. */
export const describeMaterialAmount = (visit: Visit, quantity: Quantity, materialName: string): string =>
  visit.words.materials.of({
    amount: formatExactQuantity(visit, quantity),
    material: nameInSentence(visit.words, materialName),
  });

export function formatTotalLabel({ words }: Visit, total: QuotedTotalName, materialName: string | null): string {
  const { measures, kept } = words.dashboards;
  const counts = {
    keptFromOutsiders: kept.title,
    refusals: kept.titles.siphonAttempts,
    deniedOffers: kept.titles.blockedOffers,
  };
  const name = { ...measures, ...counts, handedOut: measures.wentOut }[total];
  return materialName === null ? name : `${materialName}: ${name}`;
}

function describeTotal(visit: Visit, { total, figure, materialName }: QuotedTotal): string {
  if (typeof figure === 'number')
    return visit.words.stories.quote[total === 'deniedOffers' || total === 'keptFromOutsiders' ? total : 'refusals']({
      count: figure,
      formatted: visit.say.number(figure),
    });
  return materialName === null
    ? formatExactQuantity(visit, figure)
    : describeMaterialAmount(visit, figure, materialName);
}

/** Whether the quote is a count whose text already says what was counted, so that it needs no title. */
export const isCount = (quoted: Quoted | null): boolean =>
  quoted?.kind === 'total' && (quoted.total === 'refusals' || quoted.total === 'deniedOffers');

function describeVote({ words, say }: Visit, { counts, ballots }: QuotedVote): string {
  const { quote } = words.stories;
  return counts
    ? quote.yesAndNo({ yes: say.number(counts.yes), no: say.number(counts.no) })
    : quote.ballots({ ballots: say.number(ballots) });
}

/** The short text that replaces a quote's marker within a sentence. */
export function describeQuote(visit: Visit, quoted: Quoted | null): string {
  switch (quoted?.kind) {
    case 'vote':
      return describeVote(visit, quoted);
    case 'protocol':
      return visit.words.people.said({ text: quoted.title });
    case 'total':
      return describeTotal(visit, quoted);
    case 'refusal':
      return describeMaterialAmount(visit, quoted.quantity, quoted.materialName);
    default:
      return visit.words.stories.quote.withheldFigure;
  }
}

/** What a quote is about, as a heading. */
export function formatQuoteTitle(visit: Visit, { original, kind }: Pick<ResolvedQuote, 'original' | 'kind'>): string {
  if (original?.kind === 'total') {
    const { total, materialName, figure } = original;
    const label = formatTotalLabel(visit, total, materialName);
    const isSumOfWeights = materialName === null && typeof figure !== 'number' && figure.unit === 'KGM';
    return isSumOfWeights ? `${label} (${visit.words.dashboards.tiles.byWeight})` : label;
  }
  return original && 'title' in original ? original.title : visit.words.stories.quote.kinds[kind];
}

export const describeQuotedVoteState = ({ words }: Visit, { state }: QuotedVote): string =>
  words.decisions.state[state];

function describeVoteChange(visit: Visit, original: QuotedVote, latest: Quoted | null): string | undefined {
  if (latest?.kind !== 'vote') return visit.words.stories.since.votingAgain;
  const [before, now] = [original, latest].map(
    (vote) => `${describeQuotedVoteState(visit, vote)} (${describeVote(visit, vote)}).`,
  );
  return before === now ? undefined : now;
}

function describeProtocolChange(
  { words, say }: Visit,
  original: QuotedProtocol,
  latest: Quoted | null,
): string | undefined {
  const { since } = words.stories;
  if (latest?.kind !== 'protocol') return since.gone;
  if (latest.proposal !== original.proposal) return since.replaced({ day: say.day(latest.enactedAt) });
  return latest.clausesSuspended === original.clausesSuspended
    ? undefined
    : since.suspended({ count: latest.clausesSuspended });
}

/** Describes how the quoted fact has changed. Returns undefined if it has not. */
export function describeChange(visit: Visit, original: Quoted, latest: Quoted | null): string | undefined {
  const { since } = visit.words.stories;
  if (original.kind === 'vote') return describeVoteChange(visit, original, latest);
  if (original.kind === 'protocol') return describeProtocolChange(visit, original, latest);
  if (latest?.kind === 'refusal') {
    const isNew = latest.finding !== null && !('finding' in original && original.finding === latest.finding);
    return isNew ? visit.words.stories.quote.findings[latest.finding] : undefined;
  }
  const now = describeQuote(visit, latest);
  return now === describeQuote(visit, original) ? undefined : since.figure({ figure: now });
}
