// Compares a count with the recorded stock: unconfirmed differences first, then other differences, then matching lots.
import { countById, type Count, type CountLine } from '#custody/counts';
import type { CustodyTables } from '#custody';
import { subtractAmounts, type Rejection } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { MaterialPatterns, patternFillOf, MaterialSwatch } from '#web/kit/material.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { refusalText } from '#web/refused.tsx';
import type { Visit } from '#web/visit.ts';
import { formatLotName, materialInSentence } from '../lots/naming.ts';
import { isOwnWaiting, isSecondFor } from './may-confirm.ts';
import { InPublishedReport } from '#web/kit/published.tsx';

/** What the reader's confirmation would do now: book this signed difference, or be refused. */
export interface Preview {
  readonly difference: string | undefined;
  readonly rejection: Rejection | undefined;
}

interface CountPageProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly count: Count;
  readonly counts: Parameters<typeof countById>[0];
  /** The number of lots at the place that were not counted. */
  readonly uncounted: number;
  /** By lot id. */
  readonly previews: ReadonlyMap<string, Preview>;
}

type CountLineProps = CountPageProps & { readonly line: CountLine };

const formatLineAmount = (visit: Visit, { unit }: CountLine, amount: string): string =>
  formatExactQuantity(visit, { amount, unit });

const LotLink = ({ visit, tables, line }: CountLineProps) => (
  <a href={visit.to(`/lots/${line.lot}`)}>
    {formatLotName(visit, line.lot)}, {materialInSentence(visit, tables, line.material)}
  </a>
);

function DifferenceBar({ line }: Pick<CountLineProps, 'line'>) {
  const counted = Number(line.counted);
  const book = Math.max(0, Number(line.book));
  const shared = Math.floor((100 * Math.min(counted, book)) / (Math.max(counted, book) || 1));
  return (
    <svg class="count-bar" width="100%" height="44" aria-hidden="true">
      <rect width={`${shared}%`} height="44" fill={patternFillOf(line.material)} />
      <rect
        x={`${shared}%`}
        y="1"
        width={`${100 - shared}%`}
        height="42"
        class={counted < book ? 'count-gap' : 'f-verdigris'}
      />
    </svg>
  );
}

/** If later entries have changed the difference, describes the amount that was, or would be, booked instead. */
function describeRevisedDifference({ visit, line, previews }: CountLineProps): string | undefined {
  const { revised, confirming } = visit.words.custody.counts;
  const [words, amount] =
    line.outcome === 'booked' || line.outcome === 'agrees'
      ? [revised, line.booked]
      : [confirming, previews.get(line.lot)?.difference];
  const staysAsBooked = line.because === 'grown' && amount === line.booked;
  if (amount === undefined || amount === line.difference || staysAsBooked) return undefined;
  return amount === '0'
    ? words.nothing
    : words[amount.startsWith('-') ? 'lost' : 'found']({
        amount: formatLineAmount(visit, line, amount.replace('-', '')),
      });
}

function describeReplaced({ visit, counts, line }: CountLineProps): string | undefined {
  const earlier = line.because === 'replaces' ? countById(counts, visit.viewer, line.replaces ?? '') : undefined;
  const replaced = earlier?.lots.find(({ lot }) => lot === line.lot);
  if (!earlier || !replaced) return undefined;
  const amount = formatLineAmount(visit, replaced, replaced.counted);
  return visit.words.custody.counts.wouldReplace({ who: visit.name(earlier.countedBy), amount });
}

/** The line with the books as they stand after later entries, as far as that is known. */
function withCurrentBooks({ line, previews }: CountLineProps): CountLine {
  const stands = line.outcome === 'booked' || line.outcome === 'agrees';
  const difference = stands ? line.booked : (previews.get(line.lot)?.difference ?? line.difference);
  return { ...line, difference, book: subtractAmounts(line.counted, difference) };
}

function describeOutcome(props: CountLineProps): string {
  const { visit, line, previews } = props;
  const { counts: words } = visit.words.custody;
  if (line.outcome === 'booked') return line.difference.startsWith('-') ? words.lost : words.found;
  if (line.because === null) return words.outcomes[line.outcome];
  const rejection = previews.get(line.lot)?.rejection;
  const reason = describeReplaced(props) ?? words.because[line.because]({ who: visit.name(line.enteredBy) });
  if (rejection && rejection.name !== 'MayNotReviewCount') return `${reason} ${refusalText(visit, rejection)}`;
  if (previews.has(line.lot) && !rejection)
    return isSecondFor(visit, line) ? `${reason} ${words.check}` : words.fitsNow;
  return line.because === 'does-not-fit' && !rejection ? reason : `${reason} ${words.outcomes.waiting}`;
}

function CountDifferenceSection(props: CountLineProps) {
  const { visit, count } = props;
  const line = withCurrentBooks(props);
  const { counts: words } = visit.words.custody;
  const isShort = line.difference.startsWith('-');
  const preview = props.previews.get(line.lot);
  const confirms = preview?.difference !== undefined;
  const dismisses =
    line.because === 'grown'
      ? isSecondFor(visit, line) && preview?.rejection?.name === 'CountTooOld'
      : isSecondFor(visit, line) || isOwnWaiting(visit, line);
  const path = `/counts/${line.count}/lots/${line.lot}`;
  const revised = describeRevisedDifference(props);
  return (
    <section class={confirms ? 'yours' : undefined}>
      <h2>
        <LotLink {...props} />
      </h2>
      <DifferenceBar line={line} />
      <dl class="key">
        <div>
          <dt>{words.counted}</dt>
          <dd>{formatLineAmount(visit, line, line.counted)}</dd>
        </div>
        <div>
          <dt>{words.book}</dt>
          <dd>{formatLineAmount(visit, line, line.book)}</dd>
        </div>
        {line.difference !== '0' && (
          <div>
            <dt>{isShort ? words.missing : words.extra}</dt>
            <dd>{formatLineAmount(visit, line, line.difference.replace('-', ''))}</dd>
          </div>
        )}
      </dl>
      <p>
        {(line.outcome === 'waiting' || !revised) && `${describeOutcome(props)} `}
        {revised && <b>{revised}</b>} {line.reviewedBy !== null && words.reviewed({ who: visit.name(line.reviewedBy) })}
      </p>
      {confirms && <InPublishedReport visit={visit} at={[count.occurredAt]} />}
      {(confirms || dismisses) && (
        <div class="acts">
          {confirms && <ActionButton action={`${path}/confirmation`}>{words.confirm}</ActionButton>}
          {dismisses && (
            <ActionButton action={`${path}/dismissal`} variant="secondary">
              {words.dismiss}
            </ActionButton>
          )}
        </div>
      )}
    </section>
  );
}

export function CountPage(seen: CountPageProps) {
  const {
    visit,
    uncounted,
    count: { lots, place, location, countedBy, occurredAt },
  } = seen;
  const { counts: words } = visit.words.custody;
  const matchesBooks = ({ outcome, booked }: CountLine): boolean => outcome === 'agrees' && booked === '0';
  const matching = lots.filter(matchesBooks);
  const differing = lots.filter((line) => !matchesBooks(line));
  const mayCorrect = !visit.isPast && (countedBy === visit.viewer.person || visit.actsAs('keeper'));
  const unexplained = differing.filter(({ outcome, booked }) => outcome !== 'booked' || booked !== '0');
  const isPartial = uncounted > 0 && unexplained.length === 0;
  const rankWaitingFirst = ({ outcome }: CountLine): number => (outcome === 'waiting' ? 0 : 1);
  return (
    <>
      <MaterialPatterns codes={lots.map(({ material }) => material)} />
      <p class="when">{words.by({ who: visit.name(countedBy), when: visit.say.dayAndTime(occurredAt) })}</p>
      <h1>
        <Phrase
          of={
            isPartial
              ? words.partlyMatches({ place: location, counted: lots.length })
              : words.result({ place: location, differing: unexplained.length })
          }
        />
      </h1>
      <p class="quote">{words.coverage({ counted: lots.length, uncounted, total: lots.length + uncounted })}</p>
      <ErrorSummary visit={visit} />
      <div class="count-result">
        {differing
          .toSorted((a, b) => rankWaitingFirst(a) - rankWaitingFirst(b))
          .map((line) => (
            <CountDifferenceSection {...seen} line={line} />
          ))}
        {matching.length > 0 && (
          <Section title={words.outcomes.agrees}>
            <ul class="news pieces">
              {matching.map((line) => (
                <li>
                  <MaterialSwatch code={line.material} />
                  <div>
                    <LotLink {...seen} line={line} />
                    <span>{formatLineAmount(visit, line, line.counted)}</span>
                  </div>
                </li>
              ))}
            </ul>
          </Section>
        )}
      </div>
      <p class="foot">
        {mayCorrect && <a href={`/counts/new?${new URLSearchParams({ place, occurredAt })}`}>{words.correct}</a>}
        <a href={visit.to('/counts')}>{words.all}</a>
      </p>
    </>
  );
}

/** The notice on a lot's page while a count's difference awaits confirmation. */
export function UnconfirmedCountNotice({ visit, line }: Pick<CountLineProps, 'visit' | 'line'>) {
  const text = visit.words.custody.counts.inDoubt({ amount: formatLineAmount(visit, line, line.counted) });
  return (
    <p class="quote">
      <a href={visit.to(`/counts/${line.count}`)}>{text}</a>
    </p>
  );
}
