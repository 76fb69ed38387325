// The sediment core: the log drawn as layers, newest on top, and the way back in time. Marks lead to the moments of what the page is about.
import type { Mark } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';
import { keptQuery, pathAt } from './past-bar.tsx';
import { KINDS, type Strata } from './strata.ts';

const HEIGHT = 540;
const WIDTH = 135;
/** For `23 Dec`. */
const LEFT = 85;
/** For a mark's notch. */
const RIGHT = 10;

/** Where each position lies, px from the top: spans grow with the root of their entries, so that a quiet month stays visible beside a loud one. */
function depths({ spans, head }: Strata): (position: number) => number {
  const weights = spans.map(({ from, to }) => Math.sqrt(to - from) + 1);
  const unit = HEIGHT / weights.reduce((sum, one) => sum + one, 0);
  let depth = HEIGHT;
  const layers = weights.map((weight) => ({ weight, top: (depth -= weight * unit) }));
  return (position) => {
    const i = Math.max(
      0,
      spans.findIndex(({ to }) => position <= to),
    );
    const span = spans[position > head ? spans.length - 1 : i];
    const layer = layers[i];
    if (!span || !layer) return HEIGHT;
    const part = (position - span.from) / (span.to - span.from);
    return layer.top + (1 - part) * layer.weight * unit;
  };
}

const round = (n: number): number => Math.round(n * 10) / 10;

const labelOf = (visit: Visit, by: Strata['by'], ms: number): string =>
  by === 'year' ? visit.say.year(ms) : by === 'month' ? visit.say.month(ms) : visit.say.short(ms);

function Drill({
  visit,
  strata,
  marks,
}: {
  readonly visit: Visit;
  readonly strata: Strata;
  readonly marks: readonly Mark[];
}) {
  const depthOf = depths(strata);
  const { isPast, position } = visit;
  const labels: { readonly y: number; readonly text: string }[] = [];
  for (const { begins, from, to, ends } of strata.spans.toReversed()) {
    const y = (depthOf(to) + depthOf(from + 1)) / 2 + 4;
    if (y - (labels.at(-1)?.y ?? -100) > 17) labels.push({ y, text: labelOf(visit, strata.by, (begins + ends) / 2) });
  }
  return (
    <svg
      class="drill"
      aria-hidden="true"
      viewBox={`${-LEFT} -8 ${LEFT + WIDTH + RIGHT} ${HEIGHT + 16}`}
      width={LEFT + WIDTH + RIGHT}
      height={HEIGHT + 16}
    >
      {strata.spans
        .flatMap(({ layers }) => layers)
        .map(({ kind, from, to }) => {
          const top = round(depthOf(to));
          const bottom = round(depthOf(from + 0.001));
          const box = { x: 0, y: top, width: WIDTH, height: Math.max(0.5, round(bottom - top)) };
          return (
            <g class={isPast && from >= position ? 'later' : ''}>
              <rect {...box} class={`k-${kind}`} />
              <rect {...box} fill={`url(#c-${kind})`} />
            </g>
          );
        })}
      {strata.spans.map(({ to }) => (
        <line x2={WIDTH} y1={round(depthOf(to))} y2={round(depthOf(to))} class="seam" />
      ))}
      {labels.map(({ y, text }) => (
        <text x="-6" y={round(y)} class="tick">
          {text}
        </text>
      ))}
      {marks.map(({ at }) => (
        <path d={`M${WIDTH + 2} ${round(depthOf(at))}l7 -4v8z`} class={at === position ? 'notch here' : 'notch'} />
      ))}
    </svg>
  );
}

/** Newest first, like the layers below it. */
const MarkList = ({ visit, marks }: Omit<CoreProps, 'strata'>) => (
  <ol class="marks">
    {marks
      .toSorted((a, b) => b.at - a.at)
      .map(({ at, title, time }) => (
        <li>
          <a href={pathAt(visit, at)} aria-current={at === visit.position ? 'true' : undefined}>
            <b>{title}</b> {visit.say.day(time)}
          </a>
        </li>
      ))}
  </ol>
);

const Swatch = ({ kind }: { readonly kind: (typeof KINDS)[number] }) => (
  <>
    <rect width="16" height="16" class={`k-${kind}`} />
    <rect width="16" height="16" fill={`url(#c-${kind})`} />
  </>
);

function MomentPicker({ visit }: { readonly visit: Visit }) {
  const { frame } = visit.words;
  return (
    <form class="pick" action={visit.path}>
      {keptQuery(visit).map(([name, value]) => (
        <input type="hidden" name={name} value={value} />
      ))}
      <label for="at">{frame.moment}</label>
      <input id="at" name="at" type="datetime-local" value={visit.say.local(visit.say.now)} />
      <button class="btn line">{frame.show}</button>
    </form>
  );
}

interface CoreProps {
  readonly visit: Visit;
  readonly strata: Strata;
  readonly marks: readonly Mark[];
}

export function CoreAside({ visit, strata, marks }: CoreProps) {
  const { frame } = visit.words;
  return (
    <aside class="core" id="core" aria-label={frame.earlier}>
      <div>
        <p class="place">{frame.earlier}</p>
        <a class="close" href="#">
          {frame.close}
        </a>
        <MomentPicker visit={visit} />
        {marks.length > 0 && <MarkList visit={visit} marks={marks} />}
        <p class="caption">{frame.layers}</p>
        <ul class="layers">
          {KINDS.map((kind) => (
            <li>
              <svg width="16" height="16" aria-hidden="true">
                <Swatch kind={kind} />
              </svg>
              {frame.layer[kind]}
            </li>
          ))}
        </ul>
        {strata.spans.length > 0 && <Drill visit={visit} strata={strata} marks={marks} />}
      </div>
    </aside>
  );
}
