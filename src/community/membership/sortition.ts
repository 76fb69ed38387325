// A verifiable random draw: anyone with the seed and the candidates gets the same result.
import { hash } from 'node:crypto';

/** Picks the `count` candidates with the lowest SHA-256 of the seed, a line feed and their id, lowest first. */
export function drawCandidates(seed: string, candidates: readonly string[], count: number): string[] {
  const numbered = candidates.map((person) => ({ person, number: hash('sha256', `${seed}\n${person}`, 'hex') }));
  return numbered
    .toSorted((a, b) => (a.number < b.number ? -1 : 1))
    .slice(0, count)
    .map(({ person }) => person);
}
