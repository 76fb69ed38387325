// Lays out the places on the map. d3-force uses seeded random numbers, so the same network always gives the same
// picture.
import { forceCollide, forceLink, forceManyBody, forceSimulation, forceX, forceY } from 'd3-force';
import type { NetworkPlace } from '#defence/network';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Frame {
  readonly name: 'wide' | 'tall';
  readonly size: Point;
  /** The map draws a wall around all the places. These are half its width and half its height. */
  readonly wall: Point;
  /** The space that a place and its name need. */
  readonly room: Point;
  /** The direction of the first gate, in radians. */
  readonly firstGate: number;
}

export interface Placed extends Point {
  readonly place: NetworkPlace;
  /** Where the place's name is drawn. A gate sits on the wall, with its name on the inside. */
  readonly label: Point;
  /** For a gate: the outward direction, in radians. */
  readonly outwards?: number;
}

export interface Link {
  readonly from: Placed;
  readonly to: Placed;
  readonly loads: number;
}

/**
 * Two map sizes: a wide one for desktops and a tall one for phones. On a phone, the names on the wide map would be too
 * small to read.
 */
export function buildMapFrames(places: number): readonly Frame[] {
  const wide = Math.max(400, 340 + 14 * places);
  const tall = Math.max(380, 190 + 36 * places);
  return [
    {
      name: 'wide',
      size: { x: 920, y: wide },
      wall: { x: 365, y: wide / 2 - 18 },
      room: { x: 140, y: 76 },
      firstGate: 3.05,
    },
    {
      name: 'tall',
      size: { x: 360, y: tall },
      wall: { x: 177, y: tall / 2 - 48 },
      room: { x: 112, y: 70 },
      firstGate: -1.7,
    },
  ];
}

/**
 * The distance from the map's centre to the wall drawn around the places, at an angle. 1 means half the wall's width or
 * height. The wall is a slightly uneven rounded square.
 */
const wallRadius = (angle: number): number =>
  (Math.abs(Math.cos(angle)) ** 3 + Math.abs(Math.sin(angle)) ** 3) ** (-1 / 3) *
  (0.97 + 0.02 * Math.sin(3 * angle + 1) + 0.01 * Math.sin(5 * angle));

/** The point on the wall at an angle. The centre of the map is (0, 0). */
export const pointOnWall = (wall: Point, angle: number): Point => ({
  x: wall.x * wallRadius(angle) * Math.cos(angle),
  y: wall.y * wallRadius(angle) * Math.sin(angle),
});

interface Body {
  readonly id: string;
  x?: number;
  y?: number;
  fx?: number;
  fy?: number;
}

function clampInsideWall(bodies: readonly Body[], wall: Point): void {
  for (const body of bodies) {
    const x = (body.x ?? 0) / wall.x;
    const y = (body.y ?? 0) / wall.y;
    const excess = Math.hypot(x, y) / wallRadius(Math.atan2(y, x));
    if (excess > 1) Object.assign(body, { x: (x * wall.x) / excess, y: (y * wall.y) / excess });
  }
}

/**
 * Runs the force simulation that positions the places. A route pulls its two places closer only each time its number of
 * loads doubles, so one more load rarely changes the layout.
 */
function runSimulation(places: readonly NetworkPlace[], bodies: Body[], wall: Point, room: number): void {
  const drawn = new Set(places.map(({ key }) => key));
  const links = places.flatMap(({ key, routes }, index) =>
    routes
      .filter(({ other }) => drawn.has(other) && places.findIndex((place) => place.key === other) > index)
      .map(({ other, loads }) => ({ source: key, target: other, pull: 0.012 * (1 + Math.floor(Math.log2(loads))) }))
      .toSorted((a, b) => a.target.localeCompare(b.target)),
  );
  // Places without routes are pushed to the edge of the map, which leaves more room for the others.
  const joined = new Set(links.flatMap(({ source, target }) => [source, target]));
  const radius = Math.max(room / 2, 0.9 * Math.sqrt((wall.x * wall.y) / Math.max(joined.size, 4)));
  const centringStrength = ({ id }: Body): number => (joined.has(id) ? 0.02 : -0.15);
  const routes = forceLink<Body, (typeof links)[number]>(links).id(({ id }) => id);
  const alone = bodies.filter(({ id }) => !joined.has(id));
  for (const [i, body] of alone.entries())
    Object.assign(body, pointOnWall(wall, 0.9 + (2 * Math.PI * i) / alone.length));
  const simulation = forceSimulation(bodies).stop().alphaDecay(0.04);
  const runTicks = (ticks: number): void => {
    for (let tick = 0; tick < ticks; tick++) {
      simulation.tick();
      clampInsideWall(bodies, wall);
    }
  };
  simulation
    .force(
      'routes',
      routes.distance(radius * 2.6).strength(({ pull }) => pull),
    )
    .force('apart', forceManyBody().strength(-radius * 5))
    .force('room', forceCollide<Body>(({ id }) => (joined.has(id) ? radius : room / 2)).strength(0.4))
    .force('x', forceX<Body>().strength(centringStrength))
    .force('y', forceY<Body>().strength(centringStrength));
  runTicks(80);
  // Finish with only the collision force, so that no names overlap.
  for (const name of ['routes', 'apart', 'x', 'y']) simulation.force(name, null);
  simulation.force('room', forceCollide(room * 0.57));
  runTicks(60);
}

export function layOutPlaces(places: readonly NetworkPlace[], { wall, room, firstGate }: Frame): Placed[] {
  const gates = places.filter(({ gate }) => gate);
  const angles = new Map(gates.map(({ key }, i) => [key, firstGate + (2 * Math.PI * i) / gates.length]));
  // Names are wider than they are tall, so simulate on a horizontally squeezed map where each place fits in a circle.
  const squeeze = room.y / room.x;
  const inner = { x: (wall.x - room.x * 0.55) * squeeze, y: wall.y - room.y * 0.6 };
  const bodies = places.map(({ key }): Body => {
    const angle = angles.get(key);
    const fixed = angle === undefined ? undefined : pointOnWall(inner, angle);
    return { id: key, ...(fixed && { fx: fixed.x, fy: fixed.y }) };
  });
  runSimulation(places, bodies, inner, room.y);
  return places.map((place, i) => {
    const at = { x: (bodies[i]?.x ?? 0) / squeeze, y: bodies[i]?.y ?? 0 };
    const outwards = angles.get(place.key);
    return outwards === undefined
      ? { place, x: at.x, y: at.y - 16, label: { x: at.x, y: at.y + 15 } }
      : { place, ...pointOnWall(wall, outwards), label: at, outwards };
  });
}

/** Lists the routes between the places on the map, each only once. */
export const listMapLinks = (placed: readonly Placed[]): Link[] =>
  placed.flatMap((from, index) =>
    placed.slice(index + 1).flatMap((to) => {
      const loads = from.place.routes.find(({ other }) => other === to.place.key)?.loads;
      return loads ? [{ from, to, loads }] : [];
    }),
  );
