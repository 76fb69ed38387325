// Conflicts: where a new text and the protocols in force undo each other's words. Deny wins, so what one clause means to let through another may
// keep out; nobody would notice before somebody is refused.
import type { Role, Instant } from '#kernel';
import { isAbout, materialsIn, wordsOf, type Binding, type Clause } from './clause.ts';
import { evaluate, type Acquired, type Movement } from './evaluation.ts';

export interface Conflict {
  /** Id of the new text's clause. */
  readonly clause: string;
  /** The clause in force, and what it says. */
  readonly protocol: string;
  readonly against: string;
  readonly words: string;
  /**
   * denied-here: the new clause lets parties have what the one in force denies them. denied-there: the other way round. other-hands: nobody of one
   * role alone could take the materials over any more. no-share: who has a share by one of the two has none by the other.
   */
  readonly how: 'denied-here' | 'denied-there' | 'other-hands' | 'no-share';
  /** PartyIds, or codes of purposes, that it hits. */
  readonly hits: readonly string[];
}

interface Placed {
  readonly binding: Binding;
  readonly clause: Clause;
}

/** Whom a clause means to let have its materials, and as what. */
function meantFor(clause: Clause): readonly { readonly party: string; readonly gets: Acquired }[] {
  if (clause.kind === 'allocation')
    return clause.shares.map(({ to: party }) => ({ party, gets: 'ownership-and-custody' }));
  if (clause.kind !== 'untouchable') return [];
  const { exceptions, carriers = [], mandates = [], quotas = [] } = clause;
  const free = [...exceptions, ...[...mandates, ...quotas].map(({ party }) => party)];
  return [
    ...free.map((party) => ({ party, gets: 'ownership-and-custody' as const })),
    ...carriers.map((party) => ({ party, gets: 'custody' as const })),
  ];
}

/** A material that both are about. */
function shared(a: Clause, b: Clause): string | undefined {
  if (a.materials === 'all') return b.materials === 'all' ? 'anything' : b.materials[0];
  return materialsIn(a).find((material) => isAbout(b, material));
}

/** Parties that `by` keeps from what `clause` means them to have. */
function keptFrom(
  { clause }: Placed,
  by: Placed,
  material: string,
  isExternal: (party: string) => boolean,
  at: Instant,
): string[] {
  if (by.clause.kind !== 'untouchable') return [];
  const { quotas = [], mandates = [] } = by.clause;
  const held = { protocol: by.binding.protocol, title: by.binding.title, clauses: [by.clause] };
  return meantFor(clause).flatMap(({ party, gets }) => {
    // A quota or a mandate lets it through at times.
    if ([...quotas, ...mandates].some((one) => one.party === party)) return [];
    const asked: Movement = {
      act: 'acceptance',
      material,
      party,
      external: isExternal(party),
      gets,
      roles: [],
      seconded: [],
      attempts: [],
      at,
    };
    return evaluate([held], asked).allowed ? [] : [party];
  });
}

const handsOf = (clause: Clause): readonly Role[] | undefined =>
  clause.kind === 'certified-keeper' ? clause.roles : undefined;

function between(
  one: Placed,
  other: Placed,
  isExternal: (party: string) => boolean,
  at: Instant,
): Pick<Conflict, 'how' | 'hits'>[] {
  const material = shared(one.clause, other.clause);
  if (material === undefined) return [];
  const [here, there] = [
    keptFrom(one, other, material, isExternal, at),
    keptFrom(other, one, material, isExternal, at),
  ];
  const [a, b] = [one.clause, other.clause];
  const [ours, theirs] = [handsOf(a), handsOf(b)];
  const apart = ours !== undefined && theirs !== undefined && !ours.some((role) => theirs.includes(role));
  const sharers =
    a.kind === 'allocation' && b.kind === 'allocation'
      ? [a, b].map(({ shares }) => shares.map(({ to }) => to))
      : [[], []];
  const unshared = [...new Set(sharers.flat())].filter((to) => !sharers.every((of) => of.includes(to)));
  return [
    ...(here.length > 0 ? [{ how: 'denied-here' as const, hits: here }] : []),
    ...(there.length > 0 ? [{ how: 'denied-there' as const, hits: there }] : []),
    ...(apart ? [{ how: 'other-hands' as const, hits: [] }] : []),
    ...(unshared.length > 0 ? [{ how: 'no-share' as const, hits: unshared }] : []),
  ];
}

/** Conflicts of a text with the protocols in force, but for the one whose place it would take. */
export function conflictsOf(
  proposed: Binding,
  inForce: readonly Binding[],
  isExternal: (party: string) => boolean,
  at: Instant,
): Conflict[] {
  const others = inForce.filter(({ protocol }) => protocol !== proposed.protocol);
  return proposed.clauses.flatMap((clause) =>
    others.flatMap((binding) =>
      binding.clauses.flatMap((against) =>
        between({ binding: proposed, clause }, { binding, clause: against }, isExternal, at).map((found) => ({
          clause: clause.id,
          protocol: binding.protocol,
          against: against.id,
          words: wordsOf(against, binding.title),
          ...found,
        })),
      ),
    ),
  );
}
