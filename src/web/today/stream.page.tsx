import type { VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { Flow } from '#custody';
import type { Quantity } from '#kernel';
import type { Visit } from '../visit.ts';
import { SIZE, TOGETHER, type Knot, type Stream } from './stream.ts';

const mass = (visit: Visit, kg: number): string => visit.formatQuantity({ amount: String(kg), unit: 'KGM' });

/** So many letters find room beside a knot. */
const ROOM = 27;
const shorter = (name: string): string => (name.length > ROOM ? `${name.slice(0, ROOM - 1).trimEnd()}…` : name);

/** `from the repair cafés` begins a line. */
const first = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}`;

/** What a knot is called. */
function nameOf(visit: Visit, { side, id }: Pick<Knot, 'side' | 'id'>, materials: ReadonlyMap<string, string>): string {
  const { today } = visit.words;
  if (id === null) return side === 'source' ? today.otherSources : today.others;
  if (side === 'source') return first(id);
  if (side === 'material') return materials.get(id) ?? id;
  return id === TOGETHER.members ? today.members : id === TOGETHER.outsiders ? today.outsiders : visit.name(id);
}

interface Shown {
  readonly visit: Visit;
  readonly stock: Stream;
  readonly materials: ReadonlyMap<string, string>;
}

function Label({ visit, knot, name }: { readonly visit: Visit; readonly knot: Knot; readonly name: string }) {
  const y = knot.y + knot.height / 2 + 5;
  const place =
    knot.side === 'source' ? { x: knot.x - 8, 'text-anchor': 'end' as const } : { x: knot.x + SIZE.knot + 8 };
  return (
    <text {...place} y={Math.round(y)} class={knot.side === 'material' ? 'mid' : undefined}>
      {shorter(name)} <tspan>{mass(visit, knot.kg)}</tspan>
    </text>
  );
}

function Drawn({ visit, stock, materials }: Shown) {
  const isGone = ({ id }: { readonly id: string | null }): boolean => id === TOGETHER.outsiders;
  return (
    <svg class="stream" viewBox={`0 0 ${SIZE.width} ${SIZE.height}`} role="img" aria-label={visit.words.today.drawn}>
      <g class="bands">
        {stock.bands.map(({ path, width, to }) => (
          <path d={path} stroke-width={width} class={isGone(to) ? 'gone' : to.side === 'holder' ? 'held' : undefined} />
        ))}
      </g>
      <g class="knots">
        {stock.knots.map((knot) => (
          <>
            <rect
              x={knot.x}
              y={knot.y}
              width={SIZE.knot}
              height={knot.height}
              class={isGone(knot) ? 'gone' : undefined}
            />
            <Label visit={visit} knot={knot} name={nameOf(visit, knot, materials)} />
          </>
        ))}
      </g>
    </svg>
  );
}

/** For phones: who holds how much, as bars. */
function Holders({ visit, stock, materials }: Shown) {
  const holders = stock.knots.filter(({ side }) => side === 'holder').toSorted((a, b) => b.kg - a.kg);
  const most = holders[0]?.kg ?? 1;
  return (
    <ul class="holders">
      {holders.map((one) => (
        <li>
          <span>{nameOf(visit, one, materials)}</span>
          <b>{mass(visit, one.kg)}</b>
          <svg width="100%" height="10" aria-hidden="true">
            <rect
              width={`${Math.max(0.7, Math.round((one.kg / most) * 1000) / 10)}%`}
              height="10"
              class={one.id === TOGETHER.outsiders ? 'f-dulse' : 'f-verdigris'}
            />
          </svg>
        </li>
      ))}
    </ul>
  );
}

/** Sums by source or by holder: a row for each, a column for each material. */
function Sums({
  visit,
  flows,
  ends,
  head,
  materials,
}: {
  readonly visit: Visit;
  readonly flows: readonly Flow[];
  readonly ends: (end: string | null) => string;
  readonly head: string;
  readonly materials: ReadonlyMap<string, string>;
}) {
  const columns = [...new Set(flows.map(({ material }) => material))];
  const rows = [...new Set(flows.map(({ end }) => end))];
  const at = (end: string | null, material: string): Quantity | undefined =>
    flows.find((one) => one.end === end && one.material === material)?.quantity;
  return (
    <div class="wide" tabindex={0} role="region" aria-label={head}>
      <table>
        <thead>
          <tr>
            <th scope="col">{head}</th>
            {columns.map((material) => (
              <th scope="col" class="n">
                {materials.get(material) ?? material}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((end) => (
            <tr>
              <th scope="row">{ends(end)}</th>
              {columns.map((material) => {
                const quantity = at(end, material);
                return <td class="n">{quantity ? visit.formatQuantity(quantity) : ''}</td>;
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Sections as they were drawn, by language: the same for all who see them, until a lot moves. */
const drawn = new WeakMap<Stream, Map<string, string>>();

function drawnOnce(stock: Stream, language: string, draw: () => VNode): string {
  const known = drawn.get(stock) ?? new Map<string, string>();
  drawn.set(stock, known);
  const html = known.get(language) ?? renderToString(draw());
  known.set(language, html);
  return html;
}

export function StockSection({ visit, stock, materials }: Shown) {
  return (
    <section
      class="flows"
      dangerouslySetInnerHTML={{
        __html: drawnOnce(stock, visit.say.language, () => Stock({ visit, stock, materials })),
      }}
    />
  );
}

function Stock({ visit, stock, materials }: Shown) {
  const {
    words: { today },
    say,
  } = visit;
  const outside = stock.knots.find(({ id }) => id === TOGETHER.outsiders)?.kg ?? 0;
  const { flows } = stock;
  const of = { visit, stock, materials };
  return (
    <>
      <h2>{today.stock({ mass: mass(visit, stock.kg) })}</h2>
      <p class="soft">{outside > 0 ? today.outside({ mass: mass(visit, outside) }) : today.allHere}</p>
      <Drawn {...of} />
      <Holders {...of} />
      <details class="tabled">
        <summary>{today.asTable}</summary>
        <Sums
          visit={visit}
          flows={flows.sources}
          ends={(end) => nameOf(visit, { side: 'source', id: end }, materials)}
          head={today.source}
          materials={materials}
        />
        <Sums
          visit={visit}
          flows={flows.holders}
          ends={(end) => nameOf(visit, { side: 'holder', id: end ?? TOGETHER.members }, materials)}
          head={today.holder}
          materials={materials}
        />
      </details>
      {flows.unweighed.length > 0 && (
        <p class="soft small">
          {today.unweighed({
            amounts: say.list(
              flows.unweighed.map(
                ({ material, quantity }) =>
                  `${materials.get(material) ?? material} (${visit.formatQuantity(quantity)})`,
              ),
            ),
          })}
        </p>
      )}
    </>
  );
}
