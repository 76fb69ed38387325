// Works out when a material must leave its custodian under the time limits in force.
import { after, type Instant } from '#kernel';
import { suspensionOf, type Charter } from './charter.ts';
import { coversMaterial } from './clause.ts';

/** A party has held a material since the given time. */
export interface HeldMaterial {
  readonly material: string;
  readonly party: string;
  readonly since: Instant;
}

const laterOf = (a: Instant, b: Instant | undefined): Instant => (b !== undefined && b > a ? b : a);

/**
 * The earliest deadline that any time limit sets, or undefined if there is none. If the material arrived before the
 * clause came into force, time counts from then. A suspended clause's deadline moves to the end of its suspension at
 * the earliest.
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
      return [laterOf(after(laterOf(since, clausesSince[clause.id]), clause.longest), suspended?.until)];
    }),
  );
  return all.toSorted()[0];
}
