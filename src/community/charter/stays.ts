// Works out when a material must leave its custodian under the time limits in force.
import { after, type Instant } from '#kernel';
import type { Charter } from './charter.ts';
import { suspensionOf } from './clause-suspension.ts';
import { coversMaterial } from './clauses/terms.ts';

/** A party has held a material since the given time. */
export interface HeldMaterial {
  readonly material: string;
  readonly party: string;
  readonly since: Instant;
}

const laterInstant = (a: Instant, b: Instant | undefined): Instant => (b !== undefined && b > a ? b : a);

/**
 * Finds the earliest deadline by which the party must hand the material on, or undefined if no time limit applies. The
 * limit counts from when the material arrived or when the clause came into force, whichever is later. If the clause is
 * suspended, the deadline is no earlier than the end of the suspension.
 */
export function findDwellDeadline(
  state: Charter,
  { material, party, since }: HeldMaterial,
  at: Instant,
): Instant | undefined {
  if (state.status === 'absent') return undefined;
  const all = state.protocols.flatMap(({ protocol, clauses, clausesSince }) =>
    clauses.flatMap((clause) => {
      if (clause.kind !== 'dwell' || !coversMaterial(clause, material) || (clause.exceptions ?? []).includes(party))
        return [];
      const suspended = suspensionOf(state, { protocol, clause: clause.id }, at);
      return [laterInstant(after(laterInstant(since, clausesSince[clause.id]), clause.longest), suspended?.until)];
    }),
  );
  return all.toSorted()[0];
}
