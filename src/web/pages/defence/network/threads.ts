// SVG paths for the map's lines. They look hand-drawn, but the bends are seeded from the places' ids, so they never
// change.
import { pointOnWall, type Frame, type Link, type Point } from './layout.ts';

/** A seeded generator of pseudo-random numbers from -1 to 1. */
function seededRandom(seed: string): () => number {
  let state = 1;
  for (const letter of seed) state = (state * 31 + letter.charCodeAt(0)) % 2_147_483_647;
  return () => {
    state = (state * 48_271 + 1) % 2_147_483_647;
    return state / 1_073_741_823 - 1;
  };
}

const formatPoint = ({ x, y }: Point): string => `${Math.round(x)} ${Math.round(y)}`;

const offsetPoint = ({ x, y }: Point, angle: number, length: number): Point => ({
  x: x + length * Math.cos(angle),
  y: y + length * Math.sin(angle),
});

/** An SVG path shaped like a tree branch, which splits in two `forks` times. */
function drawBranchingLine(from: Point, angle: number, length: number, forks: number, wobble: () => number): string {
  const to = offsetPoint(from, angle, length);
  const line = `M${formatPoint(from)}Q${formatPoint(offsetPoint(from, angle + wobble() * 0.5, length / 2))} ${formatPoint(to)}`;
  if (forks === 0) return line;
  const drawFork = (side: number) =>
    drawBranchingLine(to, angle + side * (0.55 + wobble() * 0.25), length * 0.75, forks - 1, wobble);
  return line + drawFork(-1) + drawFork(1);
}

/** Draws a route as `threads` thin curved lines. The more lines there are, the wider they fan out. */
export function drawRouteLines({ from, to }: Link, threads: number): string[] {
  const wobble = seededRandom(from.place.key + to.place.key);
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const bend = wobble() * 0.2;
  const fan = Math.min(0.55, 0.15 + 0.035 * threads);
  return Array.from({ length: threads }, () => {
    const swing = bend + wobble() * fan;
    const leaving = offsetPoint(from, angle + swing + wobble() * 0.2, length * 0.38);
    const arriving = offsetPoint(to, angle + Math.PI - swing + wobble() * 0.2, length * 0.38);
    return `M${formatPoint(from)}C${formatPoint(leaving)} ${formatPoint(arriving)} ${formatPoint(to)}`;
  });
}

const TUFTS = 7;

/** An SVG path for the short decorative lines that radiate from a place's marker. */
export function drawRadiatingLines(at: Point, seed: string, length: number): string {
  const wobble = seededRandom(seed);
  const drawOneLine = (i: number) =>
    drawBranchingLine(at, (2 * Math.PI * (i + wobble() * 0.4)) / TUFTS, length * (1 + wobble() * 0.3), 1, wobble);
  return Array.from({ length: TUFTS }, (_, i) => drawOneLine(i)).join('');
}

/** An SVG path for the branching roads that lead to a gate from outside. */
export const drawRoadsToGate = (gate: Point, seed: string, outwards: number, { name }: Frame): string =>
  drawBranchingLine(gate, outwards, name === 'wide' ? 41 : 24, 2, seededRandom(seed));

const WALL_POINTS = 96;

export function drawWall({ wall }: Frame): string {
  const points = Array.from({ length: WALL_POINTS }, (_, i) => pointOnWall(wall, (2 * Math.PI * i) / WALL_POINTS));
  return `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}Z`;
}
