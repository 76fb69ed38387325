// Detects when another vote has changed the part of the charter that a frozen text would change, so that nothing is
// silently overwritten.
import {
  applyRulesChange,
  clausesChangedSince,
  findProtocolInForce,
  isBarrierLiftable,
  isCharterText,
  areRulesEquivalent,
  type CharterInForce,
  type CharterPart,
} from '#community';
import { contentHash, type Instant } from '#kernel';
import { charterChangeSince } from './charter-changes.ts';
import type { ProposedText, SingleMeasure } from './measure.ts';
import type { ExistingProposal } from './proposal.ts';

/** Whether a measure has nothing left to do: the charter already says the same, or what it would remove is gone. */
function isMoot({ title, prose, measure }: ProposedText<SingleMeasure>, state: CharterInForce, now: Instant): boolean {
  switch (measure.kind) {
    case 'adopt-protocol': {
      const inForce = findProtocolInForce(state, measure.protocol);
      const said = [title, contentHash(prose), measure.clauses, measure.until ?? null];
      return (
        inForce !== undefined &&
        contentHash([inForce.title, inForce.proseHash, inForce.clauses, inForce.until ?? null]) === contentHash(said)
      );
    }
    case 'repeal-protocol':
      return !findProtocolInForce(state, measure.protocol);
    case 'lift-barrier':
      return !isBarrierLiftable(state, measure.barrier, now);
    case 'change-rules':
      return areRulesEquivalent(applyRulesChange(state.rules, measure.rules), state.rules);
    case 'change-charter-text':
      return isCharterText(state, measure.text);
    case 'rename-community':
      return state.name === measure.name;
    default:
      return false;
  }
}

export interface Overtaken {
  /** The part of the charter that changed after the freeze. */
  readonly touched: CharterPart;
  readonly movedTo: number;
  /** Set if another change has left the measure with nothing to do. */
  readonly superseded?: true;
  readonly by?: string;
  /**
   * The ids of the protocol's clauses that have changed since the freeze. Set only if the measure is not superseded.
   */
  readonly clauses?: readonly string[];
}

/**
 * Checks whether the part of the charter that a frozen text would change has itself changed since the freeze. Describes
 * the conflict, or returns undefined if there is none.
 */
export function findCharterConflict(
  state: CharterInForce,
  text: ProposedText<SingleMeasure>,
  frozen: NonNullable<ExistingProposal['frozen']>,
  now: Instant,
): Overtaken | undefined {
  const { measure } = text;
  const change = charterChangeSince(state, text, frozen.charterRevision);
  if (!change) return undefined;
  if (isMoot(text, state, now)) return { ...change, superseded: true };
  const { by: _, ...moved } = change;
  const clauses = 'protocol' in measure ? clausesChangedSince(state, measure.protocol, frozen.at.time) : [];
  return { ...moved, ...(clauses.length > 0 ? { clauses } : {}) };
}
