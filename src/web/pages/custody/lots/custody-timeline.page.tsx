import type { LinkRow } from '#custody';
import type { DatedBinding } from '#governance';
import { msOf } from '#kernel';
import { toTimeLeft } from '#web/formats.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { placeLabels, splitIntoStays, axisTicks, type LabelledStay, type Stay } from './custody-timeline.ts';
import { describeOwner, partyRelativeToReader } from './naming.ts';

const formatPercent = (part: number): string => `${Math.round(part * 1000) / 10}%`;

const MINUTE = 60_000;

/** A part that is split off to be handed over has such a first stay, however long it lay in its heap. */
const isInstant = ({ from, to }: Stay): boolean => to - from < MINUTE;

/** Formats the length of a stay in its largest unit, such as `132 days` or `2 hours`. */
function formatStayLength({ words: { time } }: Visit, { from, to }: Stay): string {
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

function describeStayLength(visit: Visit, stay: Stay, isLast: boolean): string {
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

/**
 * If a protocol's bar starts after this fraction of the timeline, its label goes to the left of the bar instead of
 * above it.
 */
const LATE = 0.5;

/** Names each protocol that binds the lot. One that is younger than the lot gets a bar from its start. */
function ProtocolBands({
  visit,
  bindings,
  from,
  to,
}: {
  readonly visit: Visit;
  readonly bindings: readonly DatedBinding[];
  readonly from: number;
  readonly to: number;
}) {
  const { say } = visit;
  const { hands } = visit.words.materials;
  return (
    <>
      {bindings.map(({ protocol, title, coversSince }) => {
        const at = Math.max(0, (msOf(coversSince) - from) / (to - from));
        const href = visit.to(`/protocols/${protocol}`);
        const since = hands.since({ day: say.day(coversSince) });
        return (
          <div class={at > LATE ? 'late' : undefined}>
            <p>
              {hands.under}{' '}
              <a href={href}>
                <b>{title}</b>
              </a>{' '}
              {since}
            </p>
            {at > 0 && (
              <svg class="band" width="100%" height="20">
                <text class="beside" x={formatPercent(at)} dx="-10" y="16" text-anchor="end">
                  {hands.under}{' '}
                  <a href={href}>
                    <tspan class="strong">{title}</tspan>
                  </a>{' '}
                  {since}
                </text>
                <rect x={formatPercent(at)} width={formatPercent(1 - at)} height="20" class="k-defence" />
                <rect x={formatPercent(at)} width={formatPercent(1 - at)} height="20" fill="url(#c-defence)" />
              </svg>
            )}
          </div>
        );
      })}
    </>
  );
}

export function CustodyTimeline({
  visit,
  chain,
  bindings,
}: {
  readonly visit: Visit;
  readonly chain: readonly LinkRow[];
  readonly bindings: readonly DatedBinding[];
}) {
  const { say } = visit;
  const { hands } = visit.words.materials;
  const first = chain[0];
  if (!first) return null;
  const nameOf = (party: string): string => visit.words.materials.who(partyRelativeToReader(visit, party));
  const stays = splitIntoStays(chain, 'custodian', say.now);
  const owners = splitIntoStays(chain, 'owner', say.now);
  const placed = stays.length > 1 ? placeLabels(stays, nameOf) : undefined;
  const span = { from: msOf(first.at), to: Math.max(say.now, msOf(first.at) + 1) };
  // The holders' bar has its own labels, and the axis would stand far below it.
  const hasAxis = owners.length > 1 || bindings.some((one) => one.coversSince > first.at);
  return (
    <Section class={placed ? 'hands drawn' : 'hands'} title={hands.title}>
      {placed && <StayLabelsAbove visit={visit} placed={placed} />}
      {stays.length > 1 && <StaysBar stays={stays} kind="custody" height={56} />}
      {placed && <StayLabelsBelow visit={visit} placed={placed} />}
      <ol>
        {stays.map((stay, i) => (
          <li>
            <b>{nameOf(stay.party)}</b> <span>{describeStayLength(visit, stay, i === stays.length - 1)}</span>
          </li>
        ))}
      </ol>
      <p>{describeOwners(visit, owners)}</p>
      {owners.length > 1 && <StaysBar stays={owners} kind="community" height={20} />}
      <ProtocolBands visit={visit} bindings={bindings} {...span} />
      {hasAxis && <TimelineAxis visit={visit} {...span} />}
    </Section>
  );
}
