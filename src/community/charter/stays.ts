// Stays: by when a material has to have left whoever holds it, by the clauses in force.
import { after, type Instant } from '#kernel';
import { suspensionOf, type Charter } from './charter.ts';
import { isAbout } from './clause.ts';

/** A material with a party, and since when. */
export interface Held {
  readonly material: string;
  readonly party: string;
  readonly since: Instant;
}

const later = (a: Instant, b: Instant | undefined): Instant => (b !== undefined && b > a ? b : a);

/**
 * The first instant at which a clause in force forbids it to be there any longer; undefined where none does. Time runs from when the clause
 * came to say so, where the material was there before; while a clause is suspended nothing falls due by it.
 */
export function leaveBy(state: Charter, { material, party, since }: Held, at: Instant): Instant | undefined {
  if (state.status === 'absent') return undefined;
  const all = state.protocols.flatMap(({ protocol, clauses, clausesSince }) =>
    clauses.flatMap((clause) => {
      if (clause.kind !== 'dwell' || !isAbout(clause, material) || (clause.exceptions ?? []).includes(party)) return [];
      const suspended = suspensionOf(state, { protocol, clause: clause.id }, at);
      return [later(after(later(since, clausesSince[clause.id]), clause.longest), suspended?.until)];
    }),
  );
  return all.toSorted()[0];
}
