// Correcting the name of a party or a material. Members voted on a protocol by the names in it, so renaming something
// that one names takes two stewards: the first proposes the name, and another sends the same name again.
import type { Rejection } from '#kernel';
import type { Load } from '#runtime';
import { holdsRole, membership, memberStream } from '../membership/membership.ts';
import { office, officeStream } from '../membership/office.ts';
import { communityRejections as rejections } from '../rejections.ts';
import { charter, CHARTER_STREAM, type Charter } from './charter.ts';
import { materialsIn, partiesIn } from './clause.ts';

export interface ProposedName {
  readonly name: string;
  /** The steward who proposed it. */
  readonly by: string;
}

export interface RenamingContext {
  readonly isNamedByProtocol: boolean;
  /** A community's only steward has nobody to wait for. */
  readonly hasOtherSteward: boolean;
}

/** Whether a clause in force names a party's id or a material's code. */
export const isNamedByProtocol = (state: Charter, id: string): boolean =>
  state.status !== 'absent' &&
  state.protocols.some(({ clauses }) =>
    clauses.some((clause) => partiesIn(clause).includes(id) || materialsIn(clause).includes(id)),
  );

export const loadRenaming = (id: string, actor: string, load: Load): RenamingContext => ({
  isNamedByProtocol: isNamedByProtocol(load(charter, CHARTER_STREAM), id),
  hasOtherSteward: load(office, officeStream('steward')).some(
    (person) => person !== actor && holdsRole(load(membership, memberStream(person)), 'steward'),
  ),
});

/** What comes of asking for a name. A new proposal replaces the one that waits, and the present name drops it. */
export function renamingStep(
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

/** Oldest first, each once, and never the present name. */
export const formerNamesAfter = (before: readonly string[], from: string, to: string): readonly string[] =>
  [...new Set([...before, from])].filter((name) => name !== to);
