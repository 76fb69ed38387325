// Lets guardians suspend a faulty clause for a limited time. Unless a vote decides otherwise, the clause then applies
// again.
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
  findProtocolInForce,
  isExternal,
  isInForce,
  partiesNamedIn,
  rulesOf,
  suspensionOf,
  type Charter,
  type CharterEvent,
  type Clause,
  type KnownParty,
  type Membership,
} from '#community';
import { commandToRun, process } from '#runtime';
import { proposalRejections } from '../proposal-state/rejections.ts';
import type { EndSuspension, SuspendClause } from './suspension.commands.ts';

/**
 * The longest that guardians can suspend a clause: just long enough for everyone to hear about it and bring a proposal.
 */
const MAX_SUSPENSION = { hours: 72 };

const suspensionRejections = defineRejections({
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

interface SuspensionContext {
  readonly membership: Membership;
  /** The parties that the guardian represents. */
  readonly represented: readonly KnownParty[];
}

/**
 * Whether a clause singles out the party: it names the party, or bans all external parties and this is one. A guardian
 * who represents such a party may not suspend the clause. A clause that binds everyone equally does not count.
 */
const isAboutParty = (clause: Clause, of: KnownParty): boolean =>
  partiesNamedIn(clause).includes(of.party) || (rulesOf(clause).targetsOutsiders(clause) && isExternal(of));

export const suspensionDecider = decider<CharterEvent, Charter>()({
  ...charter,
  name: 'suspension',
  decide: {
    SuspendClause(
      { protocol, clause, ground, until }: SuspendClause,
      state,
      { membership, represented, actor, now, onBehalfOf }: SuspensionContext & Act,
    ): Decision<CharterEvent> {
      if (!holdsRole(membership, 'guardian') || onBehalfOf !== undefined)
        return refuse(proposalRejections.GuardianRequired());
      const inForce = findProtocolInForce(state, protocol);
      if (!isInForce(state) || !inForce) return refuse(proposalRejections.ProtocolNotInForce({ protocol }));
      const faulty = inForce.clauses.find(({ id }) => id === clause);
      if (!faulty) return refuse(suspensionRejections.NoSuchClause({ clauses: inForce.clauses.map(({ id }) => id) }));
      if (represented.some((of) => isAboutParty(faulty, of))) return refuse(proposalRejections.OwnCase());
      const before = state.suspensions.find((one) => one.protocol === protocol && one.clause === clause);
      const latest = after(before?.since ?? now, MAX_SUSPENSION);
      // After one guardian's suspension ends, another guardian can suspend the clause again within the same 72 hours.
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

    /** Runs for every suspension, even if its protocol has since been changed or repealed. */
    EndSuspension(
      { protocol, clause, charterRevision }: EndSuspension,
      state,
      { actor, now }: Act,
    ): Decision<CharterEvent> {
      if (actor !== SYSTEM_ACTOR) return refuse(proposalRejections.NotYetDue());
      // A vote may have extended the suspension after the process sent this command, so check its end time again.
      const standing =
        isInForce(state) && findProtocolInForce(state, protocol)?.charterRevision === charterRevision
          ? suspensionOf(state, { protocol, clause }, now)
          : undefined;
      if (standing) return refuse(proposalRejections.NotYetDue({ due: standing.until }));
      return accept({ type: 'SuspensionEnded', data: { protocol, clause, charterRevision } });
    },
  },
});

type Suspended = { readonly protocol: string; readonly clause: string; readonly charterRevision: number };
const suspensionKey = ({ protocol, clause, charterRevision }: Suspended): string =>
  `${protocol} ${clause} ${charterRevision}`;

const scheduleSuspensionEnd = ({
  data: { protocol, clause, charterRevision, until },
}: {
  readonly data: Suspended & { readonly until: Instant };
}) => {
  const suspended = { protocol, clause, charterRevision };
  return { key: suspensionKey(suspended), due: until, data: suspended };
};

export const suspensionEndProcess = process<CharterEvent, Suspended>()({
  name: 'suspensions-ending',
  version: 2,
  opens: {
    ClauseSuspended: scheduleSuspensionEnd,
    SuspensionRatified: scheduleSuspensionEnd,
    EmergencyAnnulled: ({ data: { suspended } }) => suspended && scheduleSuspensionEnd({ data: suspended }),
  },
  discharges: { SuspensionEnded: ({ data }) => suspensionKey(data) },
  run: ({ data }) => commandToRun<EndSuspension>('EndSuspension', data),
});
