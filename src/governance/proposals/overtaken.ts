// Overtaken: what another vote has done to the part of the charter that a frozen text would change. Nothing is overwritten in silence.
import {
  changed,
  clausesMovedSince,
  inForceAs,
  isLiftable,
  lastMoverOf,
  sameRules,
  type CharterInForce,
  type Touched,
} from '#community';
import { contentHash, type Instant } from '#kernel';
import { movedSince, type ProposedText, type SingleMeasure } from './measure.ts';
import type { PresentProposal } from './proposal.ts';

/** Whether nothing is left to be done of a measure whose part of the charter has moved: it says so already, or there is nothing to take away any more. */
function isMoot({ title, prose, measure }: ProposedText<SingleMeasure>, state: CharterInForce, now: Instant): boolean {
  switch (measure.kind) {
    case 'adopt-protocol': {
      const inForce = inForceAs(state, measure.protocol);
      const said = [title, contentHash(prose), measure.clauses, measure.until ?? null];
      return (
        inForce !== undefined &&
        contentHash([inForce.title, inForce.proseHash, inForce.clauses, inForce.until ?? null]) === contentHash(said)
      );
    }
    case 'repeal-protocol':
      return !inForceAs(state, measure.protocol);
    case 'lift-barrier':
      return !isLiftable(state, measure.barrier, now);
    case 'change-rules':
      return sameRules(changed(state.rules, measure.rules), state.rules);
    default:
      return false;
  }
}

export interface Overtaken {
  /** The part of the charter that has moved since the freeze, and the revision it moved to. */
  readonly touched: Touched;
  readonly movedTo: number;
  /** Nothing is left to be done; `by`: the proposal that did it. */
  readonly superseded?: true;
  readonly by?: string;
  /** Where something is: clauses in force that say something else since. */
  readonly clauses?: readonly string[];
}

/** undefined where what a text touches is as it was when it was frozen. */
export function overtakenBy(
  state: CharterInForce,
  text: ProposedText<SingleMeasure>,
  frozen: NonNullable<PresentProposal['frozen']>,
  now: Instant,
): Overtaken | undefined {
  const { measure } = text;
  const moved = movedSince(state, measure, frozen.charterRevision);
  if (!moved) return undefined;
  if (isMoot(text, state, now)) {
    const by = lastMoverOf(state, moved.touched);
    return { ...moved, superseded: true, ...(by === undefined ? {} : { by }) };
  }
  const clauses = 'protocol' in measure ? clausesMovedSince(state, measure.protocol, frozen.at.time) : [];
  return { ...moved, ...(clauses.length > 0 ? { clauses } : {}) };
}
