// Shows where a lot came from and where it went: totals first, then the steps. `?steps=up` and `?ends=up` show the full
// lists.
import { describeGoods } from '#web/kit/amount.tsx';
import { paginate } from '#web/kit/pager.tsx';
import { maySeeBooksOf } from '#custody/ledger/ledger.queries.ts';
import type { Trace, TraceEnd, TraceStep } from '#custody/ledger/trace.ts';
import type { Quantity } from '#kernel';
import { MaterialPatterns, patternFillOf } from '#web/kit/material.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { formatLotName, formatNonBreakingLotNumber, materialInSentence } from '../lots/naming.ts';
import { buildHref, LedgerPager, type LedgerProps } from './links.tsx';
import {
  farEndOfStep,
  sortLargestFirst,
  nearEndOfStep,
  buildOutline,
  sumParts,
  sumTraceEnds,
  type Direction,
  type Fork,
  type Part,
} from './outline.ts';

const DIRECTIONS = ['up', 'down'] as const;
const MAX_ENDS = 6;
const PAGE_SIZE = 100;

type TraceSide = LedgerProps & { readonly trace: Trace; readonly direction: Direction };
type WithSide<P = object> = P & { readonly side: TraceSide };

/** Rounds to one decimal place, or to two significant digits for amounts below one. */
function formatRounded({ words, say }: Visit, { amount, unit }: Quantity): string {
  const digits = String(Math.trunc(Number(amount))).length + 1;
  return words.units[unit]({ amount: say.decimal(amount, digits), isPlural: amount !== '1' });
}

/** Includes the material's name if it differs from the traced lot's. */
function formatPartAmount({ visit, custody, trace }: TraceSide, { material, share }: Part): string {
  const amount = formatRounded(visit, share);
  return material === trace.material
    ? amount
    : describeGoods(visit, share, materialInSentence(visit, custody, material), amount);
}

function describeTraceEnd(visit: Visit, { kind, provenance, party }: TraceEnd): string {
  const { kinds, heldBy, trace: words } = visit.words.custody.ledger;
  if (kind === 'held') return heldBy({ name: visit.name(party) });
  // Naming the holder here would read as if they were the thief.
  if (kind === 'taken') return kinds.taken;
  if (kind === 'received' || kind === 'given') return words[kind]({ name: visit.name(party) });
  return kind === 'intake' && provenance !== null
    ? provenance || kinds.intake
    : `${kinds[kind]}: ${provenance ?? visit.name(party)}`;
}

function MoreLink({ side, rest, list }: WithSide<{ readonly rest: readonly Part[]; readonly list: 'steps' | 'ends' }>) {
  const { visit, direction } = side;
  if (rest.length === 0) return null;
  const sums = visit.say.list(sumParts(rest).map((part) => formatPartAmount(side, part)));
  const text = visit.words.custody.ledger.trace.more({ count: visit.say.number(rest.length), sums });
  return (
    <li>
      <a href={buildHref(visit, visit.path, { [list]: direction })}>{text}</a>
    </li>
  );
}

function TraceEndList({
  side,
  ends,
  rest = [],
}: WithSide<{ readonly ends: readonly TraceEnd[]; readonly rest?: readonly TraceEnd[] }>) {
  const largest = ends[0]?.share;
  const toBarWidth = ({ amount }: Quantity) =>
    `${Math.max(1, Math.round((100 * Number(amount)) / Number(largest?.amount)))}%`;
  return (
    <ul class="trace-ends">
      {ends.map((end) => (
        <li>
          <span>{describeTraceEnd(side.visit, end)}</span>
          <b>{formatPartAmount(side, end)}</b>
          {end.share.unit === largest?.unit && (
            <svg height="22" width="100%" aria-hidden="true">
              <rect width={toBarWidth(end.share)} height="22" fill={patternFillOf(end.material)} />
            </svg>
          )}
        </li>
      ))}
      <MoreLink side={side} rest={rest} list="ends" />
    </ul>
  );
}

const leadsToRun = ({ kind }: TraceStep, direction: Direction): boolean =>
  kind === (direction === 'up' ? 'made' : 'used');

const traceEndsOfLot = ({ trace, direction }: TraceSide, id: string): TraceEnd[] =>
  sumTraceEnds(trace[direction].ends.filter(({ lot, kind }) => lot === id && kind !== 'run-loss'));

/**
 * Lists the material that came onto the books in this lot, left the books from it, or is still in it. These amounts
 * plus the lot's steps add up to its total.
 */
function TraceEndsInLot({ side, lot }: WithSide<{ readonly lot: string }>) {
  const { visit } = side;
  const { firstLoad } = visit.words.custody.ledger.trace;
  const describeEnd = (end: TraceEnd) =>
    end.kind === 'intake' ? firstLoad({ source: describeTraceEnd(visit, end) }) : describeTraceEnd(visit, end);
  return (
    <>
      {traceEndsOfLot(side, lot).map((end) => (
        <li>
          <p>
            <span>{describeEnd(end)}</span>
            <b>{formatPartAmount(side, end)}</b>
          </p>
        </li>
      ))}
    </>
  );
}

const hasFurtherSteps = ({ branches, rest }: Fork): boolean => branches.length + rest.length > 0;

function TraceStepRow({
  side,
  step,
  isContinued,
}: WithSide<{ readonly step: TraceStep; readonly isContinued?: boolean }>) {
  const { visit, direction, trace } = side;
  const words = visit.words.custody.ledger;
  const far = farEndOfStep(step, direction);
  const href = visit.to(leadsToRun(step, direction) ? `/runs/${far}` : `/lots/${far}/trace`);
  const ends = isContinued || far === trace.lot ? [] : traceEndsOfLot(side, far);
  const details = [
    visit.say.day(step.at),
    step.share.amount !== step.quantity.amount && words.trace.outOf({ amount: formatRounded(visit, step.quantity) }),
    ...ends.map(
      (end) =>
        describeTraceEnd(visit, end) +
        (end.share.amount === step.share.amount ? '' : `, ${formatRounded(visit, end.share)}`),
    ),
  ];
  return (
    <div>
      <p>
        <a href={href}>{words.steps[direction][step.kind]({ lot: formatNonBreakingLotNumber(far) })}</a>
        <b>{formatPartAmount(side, step)}</b>
      </p>
      <small>{details.filter(Boolean).join(' · ')}</small>
    </div>
  );
}

function TraceStepTree({
  side,
  lot,
  fork: { branches, rest },
}: WithSide<{ readonly lot: string; readonly fork: Fork }>) {
  return (
    <ul class="trace-steps">
      <TraceEndsInLot side={side} lot={lot} />
      {branches.map(({ step, fork }) => (
        <li>
          <TraceStepRow side={side} step={step} isContinued={hasFurtherSteps(fork)} />
          {hasFurtherSteps(fork) && <TraceStepTree side={side} lot={farEndOfStep(step, side.direction)} fork={fork} />}
        </li>
      ))}
      <MoreLink side={side} rest={rest} list="steps" />
    </ul>
  );
}

function TraceOverview({ side }: WithSide) {
  const { visit, trace, direction } = side;
  const words = visit.words.custody.ledger.trace;
  const ends = sumTraceEnds(trace[direction].ends);
  const { steps } = trace[direction];
  const fork = buildOutline(trace.lot, steps, direction);
  return (
    <Section title={words[direction]}>
      {ends.length === 0 ? (
        <p>{words.nothing}</p>
      ) : (
        <TraceEndList side={side} ends={ends.slice(0, MAX_ENDS)} rest={ends.slice(MAX_ENDS)} />
      )}
      {steps.length > 0 && (
        <>
          <h3>{words.stepByStep}</h3>
          <TraceStepTree side={side} lot={trace.lot} fork={fork} />
        </>
      )}
    </Section>
  );
}

function PagedTraceEnds({ side }: WithSide) {
  const page = paginate(side.visit, sumTraceEnds(side.trace[side.direction].ends), PAGE_SIZE);
  return (
    <>
      <TraceEndList side={side} ends={page.rows} />
      <LedgerPager visit={side.visit} page={page} />
    </>
  );
}

function PagedTraceSteps({ side }: WithSide) {
  const { visit, trace, direction } = side;
  const groupByNearEnd = (steps: readonly TraceStep[]) => Map.groupBy(steps, (step) => nearEndOfStep(step, direction));
  const page = paginate(
    visit,
    [...groupByNearEnd(trace[direction].steps).values()].flatMap(sortLargestFirst),
    PAGE_SIZE,
  );
  const runs = new Set(trace[direction].steps.filter(({ kind }) => kind === 'used').map(({ to }) => to));
  return (
    <>
      {[...groupByNearEnd(page.rows)].map(([id, steps]) => (
        <>
          <h3>
            {runs.has(id) ? (
              <a href={visit.to(`/runs/${id}`)}>{visit.words.custody.ledger.trace.run}</a>
            ) : (
              formatLotName(visit, id)
            )}
          </h3>
          <ul class="trace-steps">
            {id === trace.lot && !visit.query['cursor'] && <TraceEndsInLot side={side} lot={id} />}
            {steps.map((step) => (
              <li>
                <TraceStepRow side={side} step={step} />
              </li>
            ))}
          </ul>
        </>
      ))}
      <LedgerPager visit={visit} page={page} />
    </>
  );
}

function FullTraceList({ side }: WithSide) {
  const { visit, direction } = side;
  const words = visit.words.custody.ledger.trace;
  return (
    <Section title={words[direction]}>
      <p class="foot">
        <a href={visit.to(visit.path)}>{words.back}</a>
      </p>
      {visit.query['steps'] === undefined ? <PagedTraceEnds side={side} /> : <PagedTraceSteps side={side} />}
    </Section>
  );
}

export function TracePage(props: Omit<TraceSide, 'direction'>) {
  const { visit, custody, trace } = props;
  const words = visit.words.custody.ledger.trace;
  const listed = DIRECTIONS.find((direction) => direction === (visit.query['steps'] ?? visit.query['ends']));
  return (
    <>
      <MaterialPatterns codes={[...trace.up.ends, ...trace.down.ends].map(({ material }) => material)} />
      <p class="when">
        <a href={visit.to(`/lots/${trace.lot}`)}>{formatLotName(visit, trace.lot)}</a>
      </p>
      <h1>
        <Phrase of={words.heading({ material: materialInSentence(visit, custody, trace.material) })} />
      </h1>
      <p class="quote ledger-note">
        {words.how}
        {!maySeeBooksOf(visit.viewer) && ` ${words.own}`}
      </p>
      <div class="trace lead">
        {listed ? (
          <FullTraceList side={{ ...props, direction: listed }} />
        ) : (
          DIRECTIONS.map((direction) => <TraceOverview side={{ ...props, direction }} />)
        )}
      </div>
    </>
  );
}
