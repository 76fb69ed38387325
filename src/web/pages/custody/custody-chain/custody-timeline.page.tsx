// A lot's chain of custody, as a list and as bars along its time.
import type { Span } from '#custody';
import { msOf } from '#kernel';
import { toTimeLeft } from '#web/formats.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { placeLabels, splitIntoStays, axisTicks, type LabelledStay, type Stay } from './custody-timeline.ts';
import { describeOwner, partyRelativeToReader } from '../lots/naming.ts';
import { describeSpan } from './wording.ts';

const formatPercent = (part: number): string => `${Math.round(part * 1000) / 10}%`;

const MINUTE = 60_000;

type Length = Pick<Stay, 'from' | 'to'>;

const nameHolder = (visit: Visit, party: string): string =>
  visit.words.materials.who(partyRelativeToReader(visit, party));

const isInstant = ({ from, to }: Length): boolean => to - from < MINUTE;

/** Formats the length of a stay in its largest unit, such as `132 days` or `2 hours`. */
function formatStayLength({ words: { time } }: Visit, { from, to }: Length): string {
  const { days, hours, minutes } = toTimeLeft(to - from);
  if (days > 0) return time.lasting({ count: days, unit: 'days' });
  return time.lasting(hours > 0 ? { count: hours, unit: 'hours' } : { count: minutes, unit: 'minutes' });
}

function describeOwners(visit: Visit, [first, ...later]: readonly Stay[]): string {
  const { owned } = visit.words.materials.hands;
  if (!first) return '';
  if (later.length === 0) return owned.always(describeOwner(visit, first.party));
  return later.reduce(
    (earlier, { party, from }, i) =>
      owned.next({
        earlier,
        ...describeOwner(visit, party),
        since: visit.say.day(from),
        isLast: i === later.length - 1,
      }),
    owned.first(describeOwner(visit, first.party)),
  );
}

function describeStayLength(visit: Visit, stay: Length, isLast: boolean): string {
  const { hands } = visit.words.materials;
  if (isInstant(stay)) return isLast ? hands.just : hands.until({ day: visit.say.day(stay.to) });
  return isLast
    ? (visit.isPast ? hands.untilThen : hands.untilNow)({ length: formatStayLength(visit, stay) })
    : formatStayLength(visit, stay);
}

/** Stays shorter than this fraction of the timeline are too narrow to draw. */
const MIN_VISIBLE_SHARE = 0.004;

/** Draws the stays as a bar. Every second segment is paler, so that neighbours can be told apart. */
const StaysBar = ({
  stays,
  kind,
  height,
}: {
  readonly stays: readonly Stay[];
  readonly kind: 'custody' | 'community';
  readonly height: number;
}) => (
  <svg class="band" width="100%" height={height} aria-hidden="true">
    {stays
      .filter(({ part }) => part >= MIN_VISIBLE_SHARE)
      .map(({ at, part }, i) => {
        const box = { x: formatPercent(at), width: formatPercent(part), height };
        return (
          <g class={i % 2 === 1 ? 'pale' : undefined}>
            <rect {...box} class={`k-${kind}`} />
            <rect {...box} fill={`url(#c-${kind})`} />
          </g>
        );
      })}
    {stays.slice(1).map(({ at }) => (
      <line x1={formatPercent(at)} x2={formatPercent(at)} y2={height} class="cut" />
    ))}
  </svg>
);

const LINE_HEIGHT = 26;

function StayLabelsBelow({ visit, placed }: { readonly visit: Visit; readonly placed: readonly LabelledStay[] }) {
  const below = placed.flatMap((stay) => (stay.label === 'above' ? [] : { stay, row: stay.label }));
  if (below.length === 0) return null;
  const height = (Math.max(...below.map(({ row }) => row)) + 1) * LINE_HEIGHT + 4;
  return (
    <svg class="names" width="100%" height={height} aria-hidden="true">
      {below.map(({ stay: one, row }) => {
        const x = formatPercent(one.at + one.part / 2);
        const y = row * LINE_HEIGHT + 20;
        const side = one.at < 0.5 ? { dx: 9 } : { dx: -9, 'text-anchor': 'end' as const };
        return (
          <>
            <line x1={x} x2={x} y1="-62" y2={y + 3} />
            <text x={x} y={y} {...side}>
              <tspan class="strong">{one.name}</tspan>{' '}
              {one === placed.at(-1) || isInstant(one)
                ? describeStayLength(visit, one, one === placed.at(-1))
                : visit.words.materials.hands.short({ length: formatStayLength(visit, one) })}
            </text>
          </>
        );
      })}
    </svg>
  );
}

const StayLabelsAbove = ({ visit, placed }: { readonly visit: Visit; readonly placed: readonly LabelledStay[] }) => (
  <svg class="names" width="100%" height="46" aria-hidden="true">
    {placed.map(
      (one, i) =>
        one.label === 'above' && (
          <>
            <text x={formatPercent(one.at)} y="17" class="strong">
              {one.name}
            </text>
            <text x={formatPercent(one.at)} y="37" class="pale">
              {describeStayLength(visit, one, i === placed.length - 1)}
            </text>
          </>
        ),
    )}
  </svg>
);

/** Ticks are at midnight UTC. Adding half a day gives the same date in the community's time zone. */
const NOON = 43_200_000;

function TimelineAxis({
  visit: { say },
  from,
  to,
}: {
  readonly visit: Visit;
  readonly from: number;
  readonly to: number;
}) {
  return (
    <svg class="axis" width="100%" height="24" aria-hidden="true">
      {axisTicks(from, to).map(
        ({ at, ms, by }, i) =>
          at < 0.97 && (
            <text x={formatPercent(at)} y="18" class={i % 2 === 1 || at > 0.85 ? 'odd' : undefined}>
              {(by === 'year' ? say.year : by === 'month' ? say.month : say.short)(ms + NOON)}
            </text>
          ),
      )}
    </svg>
  );
}

interface ChainProps {
  readonly visit: Visit;
  readonly spans: readonly Span[];
}

/** Each holder, with when the lot came to them, what the rules said, and how the last of it went. */
export function ChainList({ visit, spans, disputed }: ChainProps & { readonly disputed?: string }) {
  function describe(span: Span) {
    const { beginning, finding, sequel } = describeSpan(visit, span, disputed);
    return (
      <p>
        {beginning} {span.handover?.finding === 'breach' ? <strong>{finding}</strong> : finding} {sequel}
      </p>
    );
  }
  return (
    <ol>
      {spans.map((span) => (
        <li>
          <b>{nameHolder(visit, span.custodian)}</b>{' '}
          <span>
            {describeStayLength(
              visit,
              { from: msOf(span.from), to: span.to ? msOf(span.to) : visit.say.now },
              !span.to,
            )}
          </span>{' '}
          {describe(span)}
        </li>
      ))}
    </ol>
  );
}

export function CustodyTimeline({ visit, spans }: ChainProps) {
  const { hands } = visit.words.materials;
  const [first] = spans;
  if (!first) return null;
  const end = spans.at(-1)?.to;
  const from = msOf(first.from);
  const to = Math.max(end ? msOf(end) : visit.say.now, from + 1);
  const stays = splitIntoStays(spans, 'custodian', to);
  const owners = splitIntoStays(spans, 'owner', to);
  // A bar would show somebody as holding the lot while it was empty.
  const hasGap = spans.slice(0, -1).some(({ emptied }) => emptied);
  const hasHoldersBar = stays.length > 1 && !hasGap;
  const hasOwnersBar = owners.length > 1 && !hasGap;
  // The labels speak of the last holder as the present one.
  const placed = hasHoldersBar && !end ? placeLabels(stays, (party) => nameHolder(visit, party)) : undefined;
  return (
    <Section class={placed ? 'hands drawn' : 'hands'} title={hands.title}>
      {placed && <StayLabelsAbove visit={visit} placed={placed} />}
      {hasHoldersBar && <StaysBar stays={stays} kind="custody" height={56} />}
      {placed && <StayLabelsBelow visit={visit} placed={placed} />}
      <p>{describeOwners(visit, owners)}</p>
      {hasOwnersBar && <StaysBar stays={owners} kind="community" height={20} />}
      {hasOwnersBar && <TimelineAxis visit={visit} from={from} to={to} />}
      <ChainList visit={visit} spans={spans} />
    </Section>
  );
}
