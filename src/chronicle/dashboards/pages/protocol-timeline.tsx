// Each protocol's state, and its course over the period: discussion and vote, the time in force, and what it refused.
import type { Phase, ProtocolState } from '#governance';
import { addDays, countDays, type Period } from '#kernel';
import { Badge } from '#web/kit/list.tsx';
import type { Visit } from '#web/visit.ts';
import type { Dashboard, ProtocolShown } from '../index.ts';
import { AsTable, Dots, Legend, Linked, linkEntries, type ChartProps } from './chart-parts.tsx';
import { entryLinks } from './links.ts';
import { foldRow, MoreRows } from './long-list.tsx';
import { dayIn, formatPeriod, percent, placeOf, TimeAxis } from './time-axis.tsx';
import { nameMaterials } from './wording.ts';

interface Props extends ChartProps {
  /** Lines that replace what a protocol covers, by its key. */
  readonly notes?: ReadonlyMap<string, string>;
}

const TONES: Partial<Record<ProtocolState, 'good' | 'due' | 'alarm'>> = {
  'in-force': 'good',
  voting: 'due',
  suspended: 'alarm',
};
/** Even a phase of a few hours must be visible. */
const NARROWEST = 0.005;

/** The width and the height that the columns of refusals are drawn in. */
const SCALE = 1000;

const scale = (share: number): number => Math.round(share * SCALE);
const hasEnded = ({ state }: ProtocolShown): boolean => state === 'repealed' || state === 'expired';
const listInForce = ({ phases }: ProtocolShown): Phase[] => phases.filter(({ kind }) => kind === 'in-force');

function pathOf(protocol: ProtocolShown): string {
  if (listInForce(protocol).length === 0) return `/proposals/${protocol.proposal}`;
  return `/${protocol.kind}s/${protocol.key}`;
}

function describeCover(visit: Visit, { materials }: ProtocolShown): string | undefined {
  if (materials.length === 0) return undefined;
  return visit.words.dashboards.protocols.covers({ materials: nameMaterials(visit, materials) });
}

/** The part of the axis that a phase takes. Undefined if it lies outside the period. */
function spanOf(dashboard: Dashboard, { start, end }: Phase) {
  const [first, last] = [dayIn(dashboard, start), end === null ? dashboard.today : dayIn(dashboard, end)];
  if (last < dashboard.from || first > dashboard.to) return undefined;
  const from = Math.min(placeOf(dashboard, first), 1 - NARROWEST);
  return { from, to: Math.max(placeOf(dashboard, end === null ? addDays(last, 1) : last), from + NARROWEST) };
}

function Track({
  dashboard,
  protocol,
  most,
}: ChartProps & { readonly protocol: ProtocolShown; readonly most: number }) {
  const { length } = dashboard.steps;
  const spansOf = (kind: Phase['kind']) =>
    protocol.phases.flatMap((phase) => (phase.kind === kind && spanOf(dashboard, phase)) || []);
  const bar = (kind: string, { from, to }: { from: number; to: number }) => (
    <rect class={kind} x={percent(from)} y="68%" width={percent(to - from)} height="28%" />
  );
  const inForce = spansOf('in-force');
  const days = countDays(dashboard);
  const grid = Array.from({ length: length + 1 }, (_, index) => `M${index} 0v1`).join('');
  const column = ({ from, to, count }: Period & { readonly count: number }): string => {
    // A week may begin before the protocol did, or outlast it.
    const left = Math.max(placeOf(dashboard, from), inForce[0]?.from ?? 0);
    const right = Math.min(placeOf(dashboard, addDays(to, 1)), inForce.at(-1)?.to ?? 1);
    const width = Math.max(Math.min(right - left, countDays({ from, to }) / days) * 0.72, NARROWEST);
    const [x, height] = [(left + right - width) / 2, 0.07 + (0.56 * count) / most];
    return `M${scale(x)} ${scale(0.63)}v-${scale(height)}h${scale(width)}v${scale(height)}z`;
  };
  return (
    <svg class="track" aria-hidden="true">
      <svg viewBox={`0 0 ${length} 1`} preserveAspectRatio="none">
        <path class="grid" d={grid} />
      </svg>
      {protocol.refusalsOverTime && (
        <svg viewBox={`0 0 ${SCALE} ${SCALE}`} preserveAspectRatio="none">
          <path class="refusals" d={protocol.refusalsOverTime.map(column).join('')} />
        </svg>
      )}
      {spansOf('proposed').map((span) => [
        bar('proposed', span),
        <Dots {...span} y="76%" />,
        <Dots {...span} y="89%" />,
      ])}
      {inForce.map((span, index) => [
        bar(hasEnded(protocol) ? 'ended' : 'in-force', span),
        index > 0 && <rect class="gap" x={percent(span.from)} y="66%" width="3" height="32%" />,
      ])}
    </svg>
  );
}

function Row({ protocol, most, notes, ...props }: Props & { readonly protocol: ProtocolShown; readonly most: number }) {
  const { visit, dashboard, links = true } = props;
  const { protocols } = visit.words.dashboards;
  const { key, title, state, refusals, blockedOffers } = protocol;
  const note = notes?.get(key) ?? describeCover(visit, protocol);
  const hasApplied = listInForce(protocol).length > 0;
  return (
    <>
      <div class="what">
        <b>
          <Linked to={links ? visit.to(pathOf(protocol)) : undefined}>{title}</Linked>
        </b>
        {note && <small>{note}</small>}
      </div>
      <Badge tone={TONES[state]}>{protocols.states[state]}</Badge>
      <Track {...props} protocol={protocol} most={most} />
      {refusals !== null && hasApplied && (
        <div class="refused" data-none={refusals === 0 && !blockedOffers ? '' : undefined}>
          <Linked
            to={refusals > 0 ? linkEntries(props, entryLinks.siphonAttempts(dashboard, { protocol: key })) : undefined}
          >
            {visit.say.number(refusals)}
            <span> {protocols.refusedAfterNumber({ count: refusals })}</span>
          </Linked>
          {blockedOffers !== null && blockedOffers > 0 && (
            <small>
              <Linked to={linkEntries(props, entryLinks.blockedOffers(dashboard, { protocol: key }))}>
                {protocols.blocked({ count: blockedOffers, formatted: visit.say.number(blockedOffers) })}
              </Linked>
            </small>
          )}
        </div>
      )}
    </>
  );
}

function CourseTable(props: ChartProps) {
  const { visit, dashboard } = props;
  const { protocols, charts } = visit.words.dashboards;
  const formatPhase = ({ start, end }: Phase): string =>
    end === null
      ? protocols.since({ day: visit.say.dayAndYear(start) })
      : formatPeriod(visit, { from: dayIn(dashboard, start), to: dayIn(dashboard, end) });
  // Most protocols have the same weeks, and formatting dates is slow.
  const labels = new Map<string, string>();
  const labelOf = (period: Period): string => {
    if (!labels.has(period.from)) labels.set(period.from, formatPeriod(visit, period));
    return labels.get(period.from) ?? '';
  };
  return (
    <AsTable visit={visit} id="protocols-table">
      {dashboard.protocols.map(({ key, title, phases, refusalsOverTime }) => (
        <tbody>
          <tr>
            <th scope="rowgroup">
              <b>{title}</b>
            </th>
            <th class="soft">{charts.when}</th>
          </tr>
          {phases
            .filter((phase) => spanOf(dashboard, phase))
            .map((phase) => (
              <tr>
                <td>{phase.kind === 'proposed' ? protocols.discussed : protocols.inForce}</td>
                <td>{formatPhase(phase)}</td>
              </tr>
            ))}
          {refusalsOverTime?.map(({ count, ...period }) => (
            <tr>
              <td>
                <Linked to={linkEntries(props, entryLinks.siphonAttempts(period, { protocol: key }))}>
                  {visit.say.number(count)} {protocols.refusedAfterNumber({ count })}
                </Linked>
              </td>
              <td>{labelOf(period)}</td>
            </tr>
          ))}
        </tbody>
      ))}
    </AsTable>
  );
}

/** How much a protocol deserves a row while the list is folded. Those that have ended come last. */
function weigh(protocol: ProtocolShown): number {
  const { state, refusals, materials, kind } = protocol;
  if (hasEnded(protocol)) return refusals && kind === 'protocol' ? 1 : 0;
  if (refusals) return 5;
  return state === 'voting' ? 4 : materials.length > 0 ? 3 : 2;
}

/** Draws nothing if the period had no protocols. */
export function ProtocolTimeline(props: Props) {
  const { visit, dashboard } = props;
  const all = dashboard.protocols;
  if (all.length === 0) return null;
  const { protocols } = visit.words.dashboards;
  const most = Math.max(0, ...all.flatMap(({ refusalsOverTime }) => refusalsOverTime ?? []).map(({ count }) => count));
  const ranked = all.toSorted((a, b) => weigh(b) - weigh(a));
  const isAmended = all.some((one) => listInForce(one).filter((phase) => spanOf(dashboard, phase)).length > 1);
  return (
    <div class="chart protocol-timeline">
      <div class="heads" aria-hidden="true">
        <span>{protocols.protocol}</span>
        <span>{protocols.now}</span>
        <TimeAxis visit={visit} dashboard={dashboard} />
        <span>{all.some(({ refusals }) => refusals !== null) && protocols.refused}</span>
      </div>
      <ul>
        {all.map((one) => (
          <li class={foldRow(ranked.indexOf(one), all.length)}>
            <Row {...props} protocol={one} most={most} />
          </li>
        ))}
      </ul>
      <div class="under">
        <Legend
          of={[
            all.some(({ phases }) => phases.some(({ kind }) => kind === 'proposed')) && [
              'proposed',
              protocols.discussed,
            ],
            ['in-force', isAmended ? protocols.amended : protocols.inForce],
            all.some(hasEnded) && ['ended', protocols.ended],
            most > 0 && ['refusals', protocols.refusals],
          ]}
        />
        <MoreRows id="more-protocols" count={all.length} label={protocols.more} />
        <CourseTable {...props} />
      </div>
    </div>
  );
}
