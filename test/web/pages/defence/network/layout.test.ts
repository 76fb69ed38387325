// Where places go on the map.
import { expect, test } from '@jest/globals';
import type { NetworkPlace } from '#defence/network';
import { buildMapFrames, layOutPlaces } from '#web/pages/defence/network/layout.ts';

/** The first place exchanges loads with all others, and the last two are gates. */
const town = (size: number): NetworkPlace[] =>
  Array.from({ length: size }, (_, i) => ({
    key: `place-${i}`,
    since: i,
    name: `Place ${i}`,
    party: 'community',
    gate: size > 3 && i >= size - 2,
    loads: 0,
    stored: [],
    routes: i === 0 ? Array.from({ length: size - 1 }, (__, n) => ({ other: `place-${n + 1}`, loads: n + 1 })) : [],
  }));

test.each([1, 2, 6, 14, 24])('the names of %i places stay on the map and clear of each other', (size) => {
  for (const frame of buildMapFrames(size)) {
    const labels = layOutPlaces(town(size), frame).map(({ label }) => label);
    const width = frame.room.x * 0.8;
    const height = frame.room.y * 0.65;
    const off = labels.filter(
      ({ x, y }) => !(Math.abs(x) + width / 2 < frame.size.x / 2 && Math.abs(y) < frame.wall.y),
    );
    const crowded = labels.filter((one) =>
      labels.some((other) => other !== one && Math.abs(one.x - other.x) < width && Math.abs(one.y - other.y) < height),
    );
    expect({ off, crowded }).toEqual({ off: [], crowded: [] });
  }
});
