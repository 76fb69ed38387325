// Finds conflicts between a proposed protocol and those in force. Any denial wins, so one clause can block what another
// means to allow. Without this check, nobody would notice until a transfer was refused.
import type { Instant } from '#kernel';
import { materialsNamedIn, describeClause, rulesOf, type Binding, type Clause } from './clause.ts';
import { coversMaterial } from './clauses/terms.ts';
import type { Movement } from './clauses/movement.ts';
import { evaluateClauses } from './evaluation.ts';

export interface Conflict {
  /** Id of the proposed clause. */
  readonly clause: string;
  /** The protocol in force. `against` is the id of its conflicting clause, and `words` describes that clause. */
  readonly protocol: string;
  readonly against: string;
  readonly words: string;
  /**
   * The kind of conflict:
   * - denied-here: the clause in force bars parties that the proposed clause allows
   * - denied-there: the proposed clause bars parties that the clause in force allows
   * - other-hands: the clauses have no role in common, so no single role could take custody
   * - no-share: a recipient has a share under one clause but none under the other
   */
  readonly how: 'denied-here' | 'denied-there' | 'other-hands' | 'no-share';
  /** The affected party ids or purpose codes. */
  readonly hits: readonly string[];
}

interface ClauseInProtocol {
  readonly binding: Binding;
  readonly clause: Clause;
}

/** Finds a material that both clauses cover. */
function findSharedMaterial(a: Clause, b: Clause): string | undefined {
  if (a.materials === 'all') return b.materials === 'all' ? 'anything' : b.materials[0];
  return materialsNamedIn(a).find((material) => coversMaterial(b, material));
}

/** Finds the parties that the first clause allows to have the material, but that the `blocker` clause bars. */
function findBlockedRecipients(
  { clause }: ClauseInProtocol,
  blocker: ClauseInProtocol,
  material: string,
  isExternal: (party: string) => boolean,
  at: Instant,
): string[] {
  const held = { ...blocker.binding, clauses: [blocker.clause], suspended: [] };
  return rulesOf(clause)
    .intendedRecipients(clause)
    .flatMap(({ party, gets }) => {
      if (!rulesOf(blocker.clause).blocksPermanently(blocker.clause, party)) return [];
      const movement: Movement = {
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
      return evaluateClauses([held], movement).allowed ? [] : [party];
    });
}

function findClauseConflicts(
  one: ClauseInProtocol,
  other: ClauseInProtocol,
  isExternal: (party: string) => boolean,
  at: Instant,
): Pick<Conflict, 'how' | 'hits'>[] {
  const material = findSharedMaterial(one.clause, other.clause);
  if (material === undefined) return [];
  const here = findBlockedRecipients(one, other, material, isExternal, at);
  const there = findBlockedRecipients(other, one, material, isExternal, at);
  const a = one.clause;
  const b = other.clause;
  const ours = rulesOf(a).requiredRoles(a);
  const theirs = rulesOf(b).requiredRoles(b);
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

/** Compares a proposed protocol with every protocol in force, except the one that it would replace. */
export function findProtocolConflicts(
  proposed: Binding,
  inForce: readonly Binding[],
  isExternal: (party: string) => boolean,
  at: Instant,
): Conflict[] {
  const others = inForce.filter(({ protocol }) => protocol !== proposed.protocol);
  return proposed.clauses.flatMap((clause) =>
    others.flatMap((binding) =>
      binding.clauses.flatMap((against) =>
        findClauseConflicts({ binding: proposed, clause }, { binding, clause: against }, isExternal, at).map(
          (found) => ({
            clause: clause.id,
            protocol: binding.protocol,
            against: against.id,
            words: describeClause(against, binding.title),
            ...found,
          }),
        ),
      ),
    ),
  );
}
