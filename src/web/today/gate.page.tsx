// On the dashboard: siphon attempts by party and day.
import { partySummaryPath } from '#defence/siphoning/pages/summary-names.ts';
import type { Visit } from '../visit.ts';
import type { Gate } from './gate.ts';

/** A day's blocks are stacked in rows of three, at most three high. On busy days each stands for several attempts. */
const [ACROSS, HIGH] = [3, 3];
const [WIDTH, HEIGHT, GAP] = [14, 11, 1.5];
const WORTH = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000];

/** How many attempts a block stands for, so that the busiest day fits. */
const worthOf = ({ parties }: Gate): number => {
  const most = Math.max(0, ...parties.flatMap(({ days }) => days));
  return WORTH.find((worth) => most <= worth * ACROSS * HIGH) ?? 10_000;
};

/** No larger than its blocks; what is left over lies on top. */
function Blocks({ n, worth }: { readonly n: number; readonly worth: number }) {
  const blocks = Math.ceil(n / worth);
  const [rows, left] = [Math.floor(blocks / ACROSS), blocks % ACROSS];
  const [width, height] = [WIDTH * Math.min(blocks, ACROSS) - GAP, HEIGHT * Math.ceil(blocks / ACROSS)];
  return (
    <svg viewBox={`0 0 ${width} ${height}`} width={width} height={height} class="blocks" aria-hidden="true">
      {rows > 0 && <rect y={height - HEIGHT * rows} width={width} height={HEIGHT * rows} fill="url(#p-block)" />}
      {left > 0 && <rect width={WIDTH * left - GAP} height={HEIGHT} fill="url(#p-block)" />}
    </svg>
  );
}

const BlockPattern = () => (
  <svg class="patterns" width="0" height="0" aria-hidden="true">
    <defs>
      <pattern id="p-block" width={WIDTH} height={HEIGHT} patternUnits="userSpaceOnUse">
        <rect width={WIDTH - GAP} height={HEIGHT - GAP} class="f-dulse" />
      </pattern>
    </defs>
  </svg>
);

export function GateSection({
  visit,
  gate,
  isWall,
}: {
  readonly visit: Visit;
  readonly gate: Gate;
  readonly isWall: boolean;
}) {
  const {
    words: { today },
    say,
  } = visit;
  const worth = worthOf(gate);
  if (gate.all === 0)
    return (
      <section>
        <h2>{today.gate}</h2>
        <p class="soft">{today.noneRefused}</p>
      </section>
    );
  return (
    <section class="gate">
      <BlockPattern />
      <h2>{today.gate}</h2>
      {!isWall && <p class="soft">{today.gateTold({ count: worth, requests: say.number(worth) })}</p>}
      <table>
        <thead>
          <tr>
            <th scope="col">{today.who}</th>
            {gate.days.map((day, i) => (
              <th scope="col">{i === 0 ? say.short(day) : say.dayOfMonth(day)}</th>
            ))}
            <th scope="col" class="n">
              {today.inAll}
            </th>
          </tr>
        </thead>
        <tbody>
          {gate.parties.slice(0, isWall ? 4 : 12).map(({ party, days, all }) => (
            <tr>
              <th scope="row">
                {isWall ? visit.name(party) : <a href={visit.to(partySummaryPath(party))}>{visit.name(party)}</a>}
              </th>
              {days.map((n) => (
                <td>
                  {n > 0 && (
                    <>
                      <Blocks n={n} worth={worth} />
                      <span>{say.number(n)}</span>
                    </>
                  )}
                </td>
              ))}
              <td class="n sum">{say.number(all)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
