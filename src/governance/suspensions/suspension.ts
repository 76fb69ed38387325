// Suspension: guardians take a faulty clause out of force for a time; a vote decides what becomes of it, or it binds again.
import {
  accept,
  after,
  decider,
  defineRejections,
  instantOf,
  msOf,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Decision,
  type Instant,
} from '#kernel';
import {
  charter,
  holdsRole,
  inForceAs,
  isExternal,
  isInForce,
  partiesIn,
  suspensionOf,
  type Charter,
  type CharterEvent,
  type Clause,
  type KnownParty,
  type Membership,
} from '#community';
import { owes, process } from '#runtime';
import { proposalRejections } from '../proposals/rejections.ts';
import type { EndSuspension, SuspendClause } from './suspension.commands.ts';

/** Time enough for everybody to hear of it and to bring a proposal, and no more. */
const LONGEST = { hours: 72 };

export const suspensionRejections = defineRejections({
  NoSuchClause: [422, 'the protocol in force has no such clause', 'Choose a clause from its current text.'],
  SuspendedBefore: [
    409,
    'this clause has already been suspended',
    'Each guardian can suspend it once, within 72 hours in total. Propose a vote to go further.',
  ],
  SuspensionTooLong: [
    422,
    'the suspension would end in the past or last too long',
    'Choose a future time within 72 hours of when the clause is first suspended.',
  ],
});

interface Suspending {
  readonly membership: Membership;
  /** Parties that the guardian acts for. */
  readonly represented: readonly KnownParty[];
}

/** Whether a clause is about a party: names it, or keeps something from all that are outside. What binds everybody alike is nobody's own case. */
const isAboutParty = (clause: Clause, of: KnownParty): boolean =>
  partiesIn(clause).includes(of.party) ||
  (clause.kind === 'untouchable' && clause.parties === 'all-external' && isExternal(of));

export const suspension = decider<CharterEvent, Charter>()({
  ...charter,
  name: 'suspension',
  decide: {
    SuspendClause(
      { protocol, clause, ground, until }: SuspendClause,
      state,
      { membership, represented, actor, now, onBehalfOf }: Suspending & Act,
    ): Decision<CharterEvent> {
      if (!holdsRole(membership, 'guardian') || onBehalfOf !== undefined)
        return refuse(proposalRejections.GuardianRequired());
      const inForce = inForceAs(state, protocol);
      if (!isInForce(state) || !inForce) return refuse(proposalRejections.ProtocolNotInForce({ protocol }));
      const faulty = inForce.clauses.find(({ id }) => id === clause);
      if (!faulty) return refuse(suspensionRejections.NoSuchClause({ clauses: inForce.clauses.map(({ id }) => id) }));
      if (represented.some((of) => isAboutParty(faulty, of))) return refuse(proposalRejections.OwnCase());
      const before = state.suspensions.find((one) => one.protocol === protocol && one.clause === clause);
      const latest = after(before?.since ?? now, LONGEST);
      // What one guardian has suspended for a moment another one still can, within the same 72 hours.
      if (
        before &&
        (before.ratified ||
          before.by.includes(actor) ||
          now >= latest ||
          suspensionOf(state, { protocol, clause }, now))
      )
        return refuse(suspensionRejections.SuspendedBefore());
      const ends = until === undefined ? latest : instantOf(msOf(until));
      if (ends <= now || ends > latest) return refuse(suspensionRejections.SuspensionTooLong({ latest }));
      return accept({
        type: 'ClauseSuspended',
        data: { protocol, clause, charterRevision: inForce.charterRevision, ground, by: actor, until: ends },
      });
    },

    /** Owed to each suspension, whatever has become of its text meanwhile. */
    EndSuspension(
      { protocol, clause, charterRevision }: EndSuspension,
      state,
      { actor, now }: Act,
    ): Decision<CharterEvent> {
      if (actor !== SYSTEM_ACTOR) return refuse(proposalRejections.NotYetDue());
      // A vote may have let it stand, and who asks not have heard of that.
      const standing =
        isInForce(state) && inForceAs(state, protocol)?.charterRevision === charterRevision
          ? suspensionOf(state, { protocol, clause }, now)
          : undefined;
      if (standing) return refuse(proposalRejections.NotYetDue({ due: standing.until }));
      return accept({ type: 'SuspensionEnded', data: { protocol, clause, charterRevision } });
    },
  },
});

type Suspended = { readonly protocol: string; readonly clause: string; readonly charterRevision: number };
const keyOf = ({ protocol, clause, charterRevision }: Suspended): string => `${protocol} ${clause} ${charterRevision}`;

const untilThen = ({
  data: { protocol, clause, charterRevision, until },
}: {
  readonly data: Suspended & { readonly until: Instant };
}) => {
  const suspended = { protocol, clause, charterRevision };
  return { key: keyOf(suspended), due: until, data: suspended };
};

export const suspensionsEnding = process<CharterEvent>()({
  name: 'suspensions-ending',
  version: 2,
  opens: {
    ClauseSuspended: untilThen,
    SuspensionRatified: untilThen,
    EmergencyAnnulled: ({ data: { suspended } }) => suspended && untilThen({ data: suspended }),
  },
  discharges: { SuspensionEnded: ({ data }) => keyOf(data) },
  run: ({ data }) => owes<EndSuspension>('EndSuspension', data as Suspended),
});
