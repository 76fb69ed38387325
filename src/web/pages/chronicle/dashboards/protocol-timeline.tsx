// Each protocol's state, and its course over the period: discussion and vote, the time in force, and what it refused.
import { listInForce, type Phase, type ProtocolState } from '#governance';
import { addDays, countDays, isInPeriod, type Period, type Day } from '#kernel';
import { Badge } from '#web/kit/list.tsx';
import { isAnnulled } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import { RANKS, isOver, type Dashboard, type ProtocolShown } from '#chronicle/dashboards';
import { AsTable, Dots, Legend, Linked, linkEntries, type ChartProps } from './chart-parts.tsx';
import { KeptInRow, KeptParts } from './kept.tsx';
import { entryLinks } from './links.ts';
import { foldRow, MoreRows } from './long-list.tsx';
import { countAxisSteps, dayIn, formatPeriod, percent, placeOf, TimeAxis } from './time-axis.tsx';
import { nameMaterials, describeLeftAgainst } from './wording.ts';

interface Props extends ChartProps {
  /** Lines that replace what a protocol covers, by its key. */
  readonly notes?: ReadonlyMap<string, string>;
}

/** `ended` is for one that had ended by the end of the period, and came back later. */
type Row = Omit<ProtocolShown, 'state'> & { readonly state: ProtocolState | 'ended' };

const TONES: Partial<Record<Row['state'], 'good' | 'due' | 'alarm'>> = {
  'in-force': 'good',
  voting: 'due',
  suspended: 'alarm',
};
/** Even a phase of a few hours must be visible. */
const NARROWEST = 0.005;

/** The width and the height that the columns of refusals are drawn in. */
const SCALE = 1000;

const scale = (share: number): number => Math.round(share * SCALE);
const hasEnded = ({ state }: Row): boolean => state === 'repealed' || state === 'expired' || state === 'ended';

/** A protocol as it stood on the last day of a period that is over. */
function asAtEnd(dashboard: Dashboard, protocol: ProtocolShown): Row {
  const texts = listInForce(protocol);
  const last = texts.findLast(({ start }) => dayIn(dashboard, start) <= dashboard.to);
  if (!last) return { ...protocol, state: 'proposed', keptFromOutsiders: null };
  const lasted = last.end === null || dayIn(dashboard, last.end) > dashboard.to;
  const state = lasted ? 'in-force' : last === texts.at(-1) ? protocol.state : 'ended';
  return { ...protocol, state, materials: last.materials ?? protocol.materials };
}

const isLookingBack = ({ dashboard, isOlderReport }: ChartProps): boolean => !isOlderReport && isOver(dashboard);

function asPublished(protocol: ProtocolShown): Row {
  const { refusals, refusalsOverTime } = protocol;
  const attempts = (count: number) => ({ count, siphonAttempts: count, blockedOffers: 0 });
  const overTime = refusalsOverTime?.map((week) => ({ ...week, ...attempts(week.count) })) ?? [];
  const keptFromOutsiders = refusals === null ? null : { ...attempts(refusals), overTime };
  return { ...protocol, keptFromOutsiders };
}

function listRows(props: ChartProps): readonly Row[] {
  const { dashboard } = props;
  if (props.isOlderReport) return dashboard.protocols.map(asPublished);
  if (!isLookingBack(props)) return dashboard.protocols;
  const rankOf = ({ state }: Row): number => RANKS[state === 'ended' ? 'expired' : state];
  return dashboard.protocols.map((one) => asAtEnd(dashboard, one)).toSorted((a, b) => rankOf(a) - rankOf(b));
}

function pathOf(protocol: Row): string {
  if (listInForce(protocol).length === 0) return `/proposals/${protocol.proposal}`;
  return `/${protocol.kind}s/${protocol.key}`;
}

function describeCover(visit: Visit, { materials }: Row): string | undefined {
  if (materials.length === 0) return undefined;
  return visit.words.dashboards.protocols.covers({ materials: nameMaterials(visit, materials) });
}

/** The part of the axis that a phase takes. Undefined if it lies outside the period. */
function spanOf(dashboard: Dashboard, { start, end }: Phase) {
  const first = dayIn(dashboard, start);
  const last = end === null ? dashboard.today : dayIn(dashboard, end);
  if (last < dashboard.from || first > dashboard.to) return undefined;
  const from = Math.min(placeOf(dashboard, first), 1 - NARROWEST);
  return { from, to: Math.max(placeOf(dashboard, end === null ? addDays(last, 1) : last), from + NARROWEST) };
}

const listAmendmentDays = (dashboard: Dashboard, { phases }: Row): Day[] =>
  phases
    .flatMap(({ start, isAmendment }) => (isAmendment ? dayIn(dashboard, start) : []))
    .filter((day) => isInPeriod(day, dashboard));

function Track({ dashboard, protocol, most }: ChartProps & { readonly protocol: Row; readonly most: number }) {
  const length = countAxisSteps(dashboard);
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
    const x = (left + right - width) / 2;
    const height = 0.07 + (0.56 * count) / most;
    return `M${scale(x)} ${scale(0.63)}v-${scale(height)}h${scale(width)}v${scale(height)}z`;
  };
  return (
    <svg class="track" aria-hidden="true">
      <svg viewBox={`0 0 ${length} 1`} preserveAspectRatio="none">
        <path class="grid" d={grid} />
      </svg>
      {protocol.keptFromOutsiders && (
        <svg viewBox={`0 0 ${SCALE} ${SCALE}`} preserveAspectRatio="none">
          <path class="refusals" d={protocol.keptFromOutsiders.overTime.map(column).join('')} />
        </svg>
      )}
      {spansOf('proposed').map((span) => [
        bar('proposed', span),
        <Dots {...span} y="76%" />,
        <Dots {...span} y="89%" />,
      ])}
      {inForce.map((span) => bar(hasEnded(protocol) ? 'ended' : 'in-force', span))}
      {listAmendmentDays(dashboard, protocol).map((day) => (
        <rect class="amended" x={percent(placeOf(dashboard, day))} y="60%" width="3" height="40%" />
      ))}
    </svg>
  );
}

function Refusals({ protocol, ...props }: ChartProps & { readonly protocol: Row }) {
  const { visit, dashboard, isOlderReport } = props;
  const { kept: words } = visit.words.dashboards;
  const { key, keptFromOutsiders: kept, blockedOffers } = protocol;
  if (!kept || listInForce(protocol).length === 0) return null;
  const of = { protocol: key };
  const allOffers = blockedOffers !== null && blockedOffers > kept.blockedOffers ? blockedOffers : 0;
  const offersLink = entryLinks.blockedOffers(dashboard, { ...of, material: dashboard.material ?? undefined });
  const offers = { count: allOffers, formatted: visit.say.number(allOffers) };
  const leftAgainst = describeLeftAgainst(visit, protocol.leftAgainst);
  if (kept.count + allOffers === 0 && !leftAgainst)
    return (
      <div class="refused" data-none>
        0
      </div>
    );
  return (
    <div class="refused">
      <span class="of-what">{isOlderReport ? words.titles.siphonAttempts : words.title}: </span>
      <KeptInRow {...props} kept={kept} of={of} />{' '}
      {allOffers > 0 && (
        <small>
          <Linked to={linkEntries(props, offersLink)}>
            {isOlderReport ? words.blockedOffers(offers) : words.allOffers(offers)}
          </Linked>
        </small>
      )}
      {leftAgainst && (
        <small class="left-against">
          <Linked to={linkEntries(props, pathOf(protocol))}>{leftAgainst}</Linked>
        </small>
      )}
    </div>
  );
}

function ProtocolRow({ protocol, most, notes, ...props }: Props & { readonly protocol: Row; readonly most: number }) {
  const { visit, links = true } = props;
  const { key, title, state } = protocol;
  const isVoid = state === 'expired' && !props.isOlderReport && isAnnulled(visit.governance, protocol.proposal);
  const note = notes?.get(key) ?? describeCover(visit, protocol);
  return (
    <>
      <div class="what">
        <b>
          <Linked to={links ? visit.to(pathOf(protocol)) : undefined}>{title}</Linked>
        </b>
        {note && <small>{note}</small>}
      </div>
      <Badge tone={TONES[state]}>
        {isVoid ? visit.words.decisions.state.annulled : visit.words.dashboards.protocols.states[state]}
      </Badge>
      <Track {...props} protocol={protocol} most={most} />
      <Refusals {...props} protocol={protocol} />
    </>
  );
}

function CourseTable({ rows, ...props }: ChartProps & { readonly rows: readonly Row[] }) {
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
      {rows.map(({ key, title, phases, keptFromOutsiders }) => (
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
                <td>
                  {phase.kind === 'proposed'
                    ? protocols.discussed
                    : protocols[phase.isAmendment ? 'asAmended' : 'inForce']}
                </td>
                <td>{formatPhase(phase)}</td>
              </tr>
            ))}
          {keptFromOutsiders?.overTime.map((week) => (
            <tr>
              <td>
                <KeptParts {...props} kept={week} period={week} of={{ protocol: key }} />
              </td>
              <td>{labelOf(week)}</td>
            </tr>
          ))}
        </tbody>
      ))}
    </AsTable>
  );
}

/** How much a protocol deserves a row while the list is folded. Broken ones come first, and ended ones last. */
function weigh(protocol: Row): number {
  const { state, materials, kind } = protocol;
  const refusals = protocol.keptFromOutsiders?.count;
  if (protocol.leftAgainst?.length) return 6;
  if (hasEnded(protocol)) return refusals && kind === 'protocol' ? 1 : 0;
  if (refusals) return 5;
  return state === 'voting' ? 4 : materials.length > 0 ? 3 : 2;
}

/** Draws nothing if the period had no protocols. */
export function ProtocolTimeline(props: Props) {
  const { visit, dashboard } = props;
  const all = listRows(props);
  if (all.length === 0) return null;
  const { protocols, kept } = visit.words.dashboards;
  const refused = props.isOlderReport ? kept.titles.siphonAttempts : kept.title;
  const most = Math.max(
    0,
    ...all.flatMap(({ keptFromOutsiders }) => keptFromOutsiders?.overTime ?? []).map(({ count }) => count),
  );
  const ranked = all.toSorted((a, b) => weigh(b) - weigh(a));
  const isAmended = all.some((one) => listAmendmentDays(dashboard, one).length > 0);
  return (
    <div class="chart protocol-timeline">
      <div class="heads" aria-hidden="true">
        <span>{protocols.protocol}</span>
        <span>{isLookingBack(props) ? protocols.atEnd : protocols.now}</span>
        <TimeAxis visit={visit} dashboard={dashboard} />
        <span>{all.some(({ refusals }) => refusals !== null) && refused}</span>
      </div>
      <ul>
        {all.map((one) => (
          <li class={foldRow(ranked.indexOf(one), all.length)}>
            <ProtocolRow {...props} protocol={one} most={most} />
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
            ['in-force', protocols.inForce],
            isAmended && ['amended', protocols.amended],
            all.some(hasEnded) && ['ended', protocols.ended],
            most > 0 && ['refusals', refused],
          ]}
        />
        <MoreRows id="more-protocols" count={all.length} label={protocols.more} />
        <CourseTable {...props} rows={all} />
      </div>
    </div>
  );
}
