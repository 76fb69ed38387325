// Draws the map: the places inside a wall, with a thin line (a thread) for each load moved between two of them.
// Clicking a place selects it.
import { isolate } from '#messages';
import { buildMapFrames, layOutPlaces, listMapLinks, type Frame, type Placed } from './layout.ts';
import { barrierCoverage, isPlaceSelected, toggleSelectionUrl, type NetworkPageData } from './page-data.ts';
import { drawRouteLines, drawRadiatingLines, drawWall, drawRoadsToGate } from './threads.ts';

const MAX_THREADS = 300;
const LETTERS = 15;
const LINE = 16;

/** Wraps a name onto at most two lines, truncating if needed. The link's label and the list have the full name. */
function wrapName(name: string): string[] {
  const lines: string[] = [];
  for (const word of name.split(/\s+/)) {
    const last = lines.at(-1);
    if (last !== undefined && (lines.length === 2 || `${last} ${word}`.length <= LETTERS))
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines.map((line) => {
    const letters = Array.from(line);
    return letters.length > LETTERS + 1 ? `${letters.slice(0, LETTERS).join('').trimEnd()}…` : line;
  });
}

const markerRadius = ({ place }: Placed): number => Math.min(13, 5 + Math.floor(Math.log2(1 + place.loads)));

function PlaceMarker({ seen, placed }: { readonly seen: NetworkPageData; readonly placed: Placed }) {
  const { place, outwards } = placed;
  const { map, list } = seen.visit.words.network;
  const x = Math.round(placed.x);
  const y = Math.round(placed.y);
  const radius = markerRadius(placed);
  const chosen = isPlaceSelected(seen, place.key);
  const cover = barrierCoverage(place);
  const lines = wrapName(place.name);
  const top = placed.label.y - (outwards === undefined ? 0 : ((lines.length - 1) * LINE) / 2 - 5);
  const notes = [place.gate && list.gate, cover && list.covered[cover]].filter(Boolean).join(', ');
  const name = notes ? `${isolate(place.name)} (${notes})` : place.name;
  return (
    <a
      href={`${toggleSelectionUrl(seen, place.key)}#map`}
      class={[place.gate && 'way-in', chosen && 'chosen'].filter(Boolean).join(' ') || undefined}
      aria-label={chosen ? map.leaveOut({ place: name }) : map.choose({ place: name })}
    >
      {cover && <circle class={`cover ${cover}`} cx={x} cy={y} r={radius + 7} />}
      <circle class="reach" cx={x} cy={y} r={24} />
      {outwards === undefined ? (
        <circle class="spot" cx={x} cy={y} r={chosen ? 12 : radius} />
      ) : (
        <rect
          class="spot"
          x={x - 8}
          y={y - 28}
          width={16}
          height={56}
          transform={`rotate(${Math.round((outwards * 180) / Math.PI)} ${x} ${y})`}
        />
      )}
      {chosen && <path class="tick" d={`M${x - 5} ${y}l4 4 6-8`} />}
      {lines.map((line, i) => (
        <text x={Math.round(placed.label.x)} y={Math.round(top + i * LINE)}>
          {`${line} `}
        </text>
      ))}
    </a>
  );
}

function NetworkMapSvg({
  seen,
  frame,
  perThread,
}: {
  readonly seen: NetworkPageData;
  readonly frame: Frame;
  readonly perThread: number;
}) {
  const { x: width, y: height } = frame.size;
  const placed = layOutPlaces(seen.drawn, frame);
  const classes = `net-map on-${frame.name}${seen.barriers.length > 0 ? ' closed' : ''}`;
  return (
    <svg
      class={classes}
      viewBox={`${-width / 2} ${-height / 2} ${width} ${height}`}
      role="group"
      aria-label={seen.visit.words.network.map.label}
    >
      <g aria-hidden="true">
        {placed.map(
          (one) =>
            one.outwards !== undefined && (
              <path class="road" d={drawRoadsToGate(one, one.place.key, one.outwards, frame)} />
            ),
        )}
        <path class="rim" d={drawWall(frame)} />
        {placed.map(
          (one) =>
            !one.place.gate && (
              <path class="hair" d={drawRadiatingLines(one, one.place.key, markerRadius(one) * 1.6 + 6)} />
            ),
        )}
        {listMapLinks(placed).map((link) => (
          <path class="thread" d={drawRouteLines(link, Math.ceil(link.loads / perThread)).join('')} />
        ))}
      </g>
      {placed.map((one) => (
        <PlaceMarker seen={seen} placed={one} />
      ))}
    </svg>
  );
}

export function NetworkMap({ seen }: { readonly seen: NetworkPageData }) {
  const { visit, drawn, all, barriers } = seen;
  const { map, list } = visit.words.network;
  const ids = new Set(drawn.map(({ key }) => key));
  const ends = drawn.flatMap(({ routes }) => routes.filter(({ other }) => ids.has(other)));
  const loads = ends.reduce((sum, route) => sum + route.loads, 0) / 2;
  const perThread = Math.max(1, Math.ceil(loads / MAX_THREADS));
  const sentences = [
    loads === 0 ? map.noThreads : map.threads({ count: perThread, formatted: visit.say.number(perThread) }),
    drawn.some(({ gate }) => gate) && map.roads,
    barriers.length > 0 && map.rings,
    all.size > drawn.length &&
      map.busiest({ drawn: visit.say.number(drawn.length), total: visit.say.number(all.size) }),
  ];
  return (
    <section class="net" id="map">
      <a class="skip" href="#list">
        {map.skip}
      </a>
      {buildMapFrames(drawn.length).map((frame) => (
        <NetworkMapSvg seen={seen} frame={frame} perThread={perThread} />
      ))}
      <p class="soft">
        {sentences.filter(Boolean).join(' ')} {seen.chosen.length > 0 && <a href="#protect">{list.toBarrier}</a>}
      </p>
    </section>
  );
}
