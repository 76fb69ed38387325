// Relinking gives a new sign-in identity to a person who has lost theirs. Two stewards must agree. The person, and
// everybody else who could object, is then notified and has a week to stop it. The person keeps their id, so they keep
// their roles and everything they own.
import { accept, after, decider, isUuid, refuse, SYSTEM_ACTOR, type Act, type Decision } from '#kernel';
import { commandToRun, process } from '#runtime';
import { hashSecretCode } from './invitation.ts';
import { normaliseLetterCode } from './letter-code.ts';
import type { AdmitRegistered } from '../membership/membership.commands.ts';
import { holdsRole, isBarred, type Membership, type MembershipEvent } from '../membership/membership.ts';
import type { PersonErased } from './erasure.events.ts';
import { isIdentityOf, isLinked, person, type Person, type PersonEvent, type PersonId } from './person.ts';
import { communityRejections as rejections } from '../directory/rejections.ts';
import type { Entered } from './relinking.events.ts';
import type {
  ClaimPerson,
  ConfirmRelinking,
  MoveRelinking,
  ReplaceIdentity,
  StopRelinking,
} from './relinking.commands.ts';
import { personIdOf } from '../membership/person-id.ts';

/** The time allowed for the person to claim the relinking and for a second steward to confirm it. */
const TIME_TO_CONFIRM = { days: 7 };
/** The time allowed if the code is sent by letter, which has to be printed, delivered and opened. */
const TIME_TO_CONFIRM_BY_LETTER = { days: 42 };
/**
 * How long a confirmed relinking can still be stopped. Any steward can stop it, and so can the person if they still
 * have their old identity.
 */
const TIME_TO_STOP = { days: 7 };

export interface RelinkingContext {
  /** The membership of the person who sends the command. */
  readonly officer: Membership;
  /** The membership of the person being relinked. */
  readonly standing: Membership;
  /** For a claim, the person being claimed. For a confirmation, the identity that made the claim. */
  readonly other: Person;
  /** If the sender's identity has claimed to be somebody before, that person's state. */
  readonly claimed: Person | undefined;
  /** When the person was imported from a register, if they have no identity yet. */
  readonly entered: Entered | undefined;
  readonly codeHashOf: (relinking: string) => string;
  readonly letterHashOf: (relinking: string) => string;
}

type Context = RelinkingContext & Act;

/** Stewards cannot start or confirm their own relinking. */
const mayHandleRelinking = ({ officer, actor }: Context, of: PersonId): boolean =>
  holdsRole(officer, 'steward') && actor !== of;

export const relinkingDecider = decider<PersonEvent, Person>()({
  ...person,
  decide: {
    MoveRelinking({ person: of, byLetter = false }: MoveRelinking, state, context: Context): Decision<PersonEvent> {
      const { actor, now, newId, entered, codeHashOf, letterHashOf } = context;
      if (!mayHandleRelinking(context, of)) return refuse(rejections.StewardRequired());
      if (!isLinked(state) && !entered) return refuse(rejections.PersonNotLinked());
      if (state.relinking?.confirmed) return refuse(rejections.RelinkingUnderWay());
      // Letters are only for imported members. Anyone who had an identity must see a steward in person.
      if (byLetter && isLinked(state)) return refuse(rejections.LetterNotNeeded());
      const id = newId();
      const letter = byLetter ? { letterHash: letterHashOf(id) } : {};
      return accept({
        type: 'RelinkingMoved',
        data: {
          person: of,
          relinking: id,
          by: actor,
          codeHash: codeHashOf(id),
          expiresAt: after(now, byLetter ? TIME_TO_CONFIRM_BY_LETTER : TIME_TO_CONFIRM),
          ...letter,
        },
      });
    },

    /**
     * A new identity claims to be the person. The claim is recorded in the identity's own stream, so that one identity
     * cannot be used for two people.
     */
    ClaimPerson(
      { person: of, code }: ClaimPerson,
      state,
      { other, claimed, actor, now }: Context,
    ): Decision<PersonEvent> {
      if (!isUuid(actor)) return refuse(rejections.PersonRequired());
      const moved = other.relinking;
      const isRight =
        moved !== undefined &&
        (hashSecretCode(code) === moved.codeHash || hashSecretCode(normaliseLetterCode(code)) === moved.letterHash);
      if (!isRight || moved.confirmed || now >= moved.expiresAt) return refuse(rejections.RelinkingNotValid());
      const isAnothers = claimed !== undefined && isIdentityOf(actor, claimed);
      if (isLinked(state) || isAnothers || actor === of || state.claims?.relinking === moved.relinking)
        return refuse(rejections.AlreadyLinked());
      return accept({ type: 'PersonClaimed', data: { identity: actor, person: of, relinking: moved.relinking } });
    },

    ConfirmRelinking({ person: of, identity }: ConfirmRelinking, state, context: Context): Decision<PersonEvent> {
      const { actor, now, other } = context;
      if (!mayHandleRelinking(context, of)) return refuse(rejections.StewardRequired());
      const moved = state.relinking;
      if (!moved || moved.confirmed || now >= moved.expiresAt || other.claims?.relinking !== moved.relinking)
        return refuse(rejections.NoRelinking());
      if (moved.by === actor) return refuse(rejections.AnotherSteward());
      // An imported member's first identity takes effect at once. The waiting week exists so that the holder of the old
      // identity can object, and they have no old identity.
      return accept({
        type: 'RelinkingConfirmed',
        data: {
          person: of,
          identity,
          by: [moved.by, actor],
          effectiveAt: isLinked(state) ? after(now, TIME_TO_STOP) : now,
        },
      });
    },

    /**
     * A steward or the person stops a relinking. A thief who has the person's old identity could stop every attempt. So
     * while the member is suspended, only stewards can stop it.
     */
    StopRelinking({ person: of }: StopRelinking, state, { officer, standing, actor }: Context): Decision<PersonEvent> {
      if (!holdsRole(officer, 'steward') && (actor !== of || isBarred(standing)))
        return refuse(rejections.StewardRequired());
      return state.relinking
        ? accept({ type: 'RelinkingStopped', data: { person: of, by: actor } })
        : refuse(rejections.NoRelinking());
    },

    ReplaceIdentity({ person: of }: ReplaceIdentity, state, { actor, now, entered }: Context): Decision<PersonEvent> {
      const confirmed = state.relinking?.confirmed;
      if (!confirmed || actor !== SYSTEM_ACTOR || now < confirmed.effectiveAt) return refuse(rejections.NoRelinking());
      return accept({
        type: 'IdentityReplaced',
        data: { person: of, identity: confirmed.identity, ...(isLinked(state) || !entered ? {} : { entered }) },
      });
    },
  },
});

export const identityReplacementProcess = process<PersonEvent | PersonErased>()({
  name: 'identity-replacing',
  version: 1,
  opens: { RelinkingConfirmed: (event) => ({ key: personIdOf(event), due: event.data.effectiveAt }) },
  discharges: { RelinkingStopped: personIdOf, IdentityReplaced: personIdOf, PersonErased: personIdOf },
  run: ({ key }) => commandToRun<ReplaceIdentity>('ReplaceIdentity', { person: key }),
});

/** Admits an imported member once they have an identity. Their membership dates from the import. */
export const importedMemberAdmissionProcess = process<PersonEvent | MembershipEvent>()({
  name: 'registered-admission',
  version: 1,
  opens: {
    IdentityReplaced: ({ data: { person: of, entered } }) =>
      entered ? { key: of, data: { person: of, entered } } : undefined,
  },
  discharges: { MemberAdmitted: personIdOf },
  run: ({ data }) => commandToRun<AdmitRegistered>('AdmitRegistered', data as AdmitRegistered),
});
