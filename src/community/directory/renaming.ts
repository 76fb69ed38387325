// Rules for correcting the name of a party or a material. If a protocol refers to it, members relied on the name when
// they voted, so renaming takes two stewards. One proposes the new name, and another confirms by submitting the same
// name.
import type { Rejection } from '#kernel';
import type { Load } from '#runtime';
import { holdsRole, membership, memberStream } from './membership.ts';
import { officeDecider, officeStream } from './office.ts';
import { communityRejections as rejections } from './rejections.ts';
import { charter, CHARTER_STREAM, type Charter } from '../charter/charter.ts';
import { materialsNamedIn, partiesNamedIn } from '../charter/clause.ts';

export interface ProposedName {
  readonly name: string;
  /** The steward who proposed it. */
  readonly by: string;
}

export interface RenamingContext {
  readonly isNamedByProtocol: boolean;
  /** Whether there is a second steward who could confirm the new name. If not, no confirmation is needed. */
  readonly hasOtherSteward: boolean;
}

/** Whether a clause in force names a party's id or a material's code. */
export const isNamedByProtocol = (state: Charter, id: string): boolean =>
  state.status !== 'absent' &&
  state.protocols.some(({ clauses }) =>
    clauses.some((clause) => partiesNamedIn(clause).includes(id) || materialsNamedIn(clause).includes(id)),
  );

export const loadRenamingContext = (id: string, actor: string, load: Load): RenamingContext => ({
  isNamedByProtocol: isNamedByProtocol(load(charter, CHARTER_STREAM), id),
  hasOtherSteward: load(officeDecider, officeStream('steward')).some(
    (person) => person !== actor && holdsRole(load(membership, memberStream(person)), 'steward'),
  ),
});

/**
 * Decides whether a rename request takes effect at once, waits for a second steward, or cancels a pending rename.
 * Submitting the current name cancels a pending rename, and submitting another name replaces it.
 */
export function decideRenamingStep(
  name: string,
  present: { readonly name: string; readonly proposedName?: ProposedName | undefined },
  context: RenamingContext & { readonly actor: string; readonly isSteward: boolean },
): 'rename' | 'propose' | 'drop' | Rejection {
  const { proposedName } = present;
  if (context.isNamedByProtocol && !context.isSteward) return rejections.StewardRequired();
  if (name === present.name) return proposedName ? 'drop' : rejections.NameUnchanged();
  if (!context.isNamedByProtocol || !context.hasOtherSteward) return 'rename';
  if (proposedName?.name !== name) return 'propose';
  return proposedName.by === context.actor ? rejections.AnotherSteward() : 'rename';
}

/** The former names after a rename: oldest first, without duplicates and without the new name. */
export const formerNamesAfter = (before: readonly string[], from: string, to: string): readonly string[] =>
  [...new Set([...before, from])].filter((name) => name !== to);
