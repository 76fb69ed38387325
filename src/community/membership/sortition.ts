// Drawing by lot: anybody who has the seed and the candidates draws the same.
import { hash } from 'node:crypto';

/** Those whose SHA-256 over seed, line feed and PersonId is least, in this order; all, where there are no more. */
export function lotOf(seed: string, candidates: readonly string[], count: number): string[] {
  const numbered = candidates.map((person) => ({ person, number: hash('sha256', `${seed}\n${person}`, 'hex') }));
  return numbered
    .toSorted((a, b) => (a.number < b.number ? -1 : 1))
    .slice(0, count)
    .map(({ person }) => person);
}
