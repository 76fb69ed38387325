// The charter's record of the clauses that guardians have suspended.
import { ignoreUnknown, instantOf, type Instant, type Recorded } from '#kernel';
import type { PersonId } from '../directory/person.ts';
import type { CharterEvent } from './charter.events.ts';

/** A current or past suspension of a clause whose protocol is still in force. */
export interface Suspension {
  readonly protocol: string;
  readonly clause: string;
  readonly until: Instant;
  readonly over: boolean;
  /** When the clause was first suspended. */
  readonly since: Instant;
  /** The guardians who have suspended this clause. Each may do so only once. */
  readonly by: readonly PersonId[];
  /** Set if a vote extended the suspension: the proposal's id, and the previous end time. */
  readonly ratified?: { readonly by: string; readonly before: Instant };
}

type ClauseRef = Pick<Suspension, 'protocol' | 'clause'>;

const isOfClause = (one: Suspension, { protocol, clause }: ClauseRef): boolean =>
  one.protocol === protocol && one.clause === clause;

export const isSuspensionActive = ({ over, until }: Suspension, at: Instant): boolean => !over && at < until;

/** The clause's active suspension at the given time, if any. */
export const suspensionOf = (
  { suspensions }: { readonly suspensions: readonly Suspension[] },
  clause: ClauseRef,
  at: Instant,
): Suspension | undefined => suspensions.find((one) => isOfClause(one, clause) && isSuspensionActive(one, at));

type SuspensionEvent = Extract<
  CharterEvent,
  { type: 'ClauseSuspended' | 'SuspensionRatified' | 'SuspensionEnded' | 'EmergencyAnnulled' }
>;

export function applyClauseSuspensionEvent(
  suspensions: readonly Suspension[],
  event: Recorded<SuspensionEvent>,
): readonly Suspension[] {
  const change = (clause: ClauseRef, to: (one: Suspension) => Suspension) =>
    suspensions.map((one) => (isOfClause(one, clause) ? to(one) : one));
  switch (event.type) {
    case 'ClauseSuspended': {
      const { protocol, clause, until, by } = event.data;
      const earlier = suspensions.find((one) => isOfClause(one, event.data));
      const { since = instantOf(event.time), by: others = [] } = earlier ?? {};
      return [
        ...suspensions.filter((one) => one !== earlier),
        { protocol, clause, until, over: false, since, by: [...others, by] },
      ];
    }
    case 'SuspensionRatified': {
      const { proposal, until } = event.data;
      return change(event.data, (one) => ({ ...one, until, ratified: { by: proposal, before: one.until } }));
    }
    case 'SuspensionEnded':
      return change(event.data, (one) => ({ ...one, over: true }));
    case 'EmergencyAnnulled': {
      const { suspended } = event.data;
      if (!suspended) return suspensions;
      return change(suspended, (one) => {
        const { ratified: _, ...before } = one;
        return { ...before, until: suspended.until };
      });
    }
    default:
      return ignoreUnknown(suspensions, event);
  }
}
