// Compares a count with the recorded stock: unconfirmed differences first, then other differences, then matching lots.
import type { Count, CountLine } from '#custody/counts';
import type { CustodyTables } from '#custody';
import { ActionButton } from '#web/kit/action-button.tsx';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { MaterialPatterns, patternFillOf, MaterialSwatch } from '#web/kit/material.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { formatLotName, materialInSentence } from '../lots/naming.ts';
import { mayConfirmCount } from './may-confirm.ts';
import { InPublishedReport } from '#web/kit/published.tsx';

interface CountPageProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly count: Count;
  /** The number of lots at the place that were not counted. */
  readonly uncounted: number;
  /** The signed amount that a confirmation would book now, by lot id. */
  readonly toBook: ReadonlyMap<string, string>;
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
function describeRevisedDifference({ visit, line, toBook }: CountLineProps): string | undefined {
  const { revised, confirming } = visit.words.custody.counts;
  const [words, amount] =
    line.outcome === 'booked' || line.outcome === 'agrees'
      ? [revised, line.booked]
      : [confirming, toBook.get(line.lot)];
  if (amount === undefined || amount === line.difference) return undefined;
  return amount === '0'
    ? words.nothing
    : words[amount.startsWith('-') ? 'lost' : 'found']({
        amount: formatLineAmount(visit, line, amount.replace('-', '')),
      });
}

function CountDifferenceSection(props: CountLineProps) {
  const { visit, count, line } = props;
  const { counts: words } = visit.words.custody;
  const isShort = line.difference.startsWith('-');
  const isOpen = line.outcome === 'waiting' && !visit.isPast;
  const confirms = isOpen && mayConfirmCount(visit, count);
  const path = `/counts/${line.count}/lots/${line.lot}`;
  const outcomes = { ...words.outcomes, booked: isShort ? words.lost : words.found };
  const state = confirms ? words.check : outcomes[line.outcome];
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
        <div>
          <dt>{isShort ? words.missing : words.extra}</dt>
          <dd>{formatLineAmount(visit, line, line.difference.replace('-', ''))}</dd>
        </div>
      </dl>
      <p>
        {revised ? <b>{revised}</b> : state}{' '}
        {line.reviewedBy !== null && words.reviewed({ who: visit.name(line.reviewedBy) })}
      </p>
      {confirms && <InPublishedReport visit={visit} at={[count.occurredAt]} />}
      {(confirms || (isOpen && count.countedBy === visit.viewer.person)) && (
        <div class="acts">
          {confirms && <ActionButton action={`${path}/confirmation`}>{words.confirm}</ActionButton>}
          <ActionButton action={`${path}/dismissal`} variant="secondary">
            {words.dismiss}
          </ActionButton>
        </div>
      )}
    </section>
  );
}

export function CountPage(seen: CountPageProps) {
  const {
    visit,
    uncounted,
    count: { lots, location, countedBy, occurredAt },
  } = seen;
  const { counts: words } = visit.words.custody;
  const matchesBooks = ({ difference, booked }: CountLine): boolean => difference === '0' && booked === '0';
  const matching = lots.filter(matchesBooks);
  const differing = lots.filter((line) => !matchesBooks(line));
  const isPartial = uncounted > 0 && differing.length === 0;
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
              : words.result({ place: location, differing: differing.length })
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
