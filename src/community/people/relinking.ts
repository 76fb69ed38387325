// Relinking gives a new sign-in identity to a person who has lost theirs. A steward starts it, and a second person
// confirms it. The person and the members are then told, and it can be stopped until the charter's wait is over. The
// person keeps their id, so they keep their roles and everything they own.
import { accept, after, decider, isUuid, refuse, SYSTEM_ACTOR, type Act, type Decision } from '#kernel';
import { commandToRun, process } from '#runtime';
import { recoveryWaitOf, type Rules } from '../charter/rules.ts';
import { hashSecretCode } from './invitation.ts';
import { normaliseLetterCode } from './letter-code.ts';
import type { AdmitRegistered } from '../membership/membership.commands.ts';
import { holdsRole, isBarred, isMember, type Membership, type MembershipEvent } from '../directory/membership.ts';
import type { PersonErased } from '../directory/erasure.events.ts';
import { isIdentityOf, isLinked, person, type Person, type PersonEvent, type PersonId } from '../directory/person.ts';
import { communityRejections as rejections } from '../directory/rejections.ts';
import type { ImportTime } from '../directory/relinking.events.ts';
import type {
  ClaimPerson,
  ConfirmRelinking,
  MoveRelinking,
  ReplaceIdentity,
  StopRelinking,
} from './relinking.commands.ts';
import { personIdOf } from '../directory/person-id.ts';

/** The time allowed for the person to claim the relinking and for a second person to confirm it. */
const TIME_TO_CONFIRM = { days: 7 };
/** The time allowed if the code is sent by letter, which has to be printed, delivered and opened. */
const TIME_TO_CONFIRM_BY_LETTER = { days: 42 };

export interface RelinkingContext {
  readonly rules: Pick<Rules, 'recovery'> | undefined;
  /** For a confirmation, the stewards who are not suspended. */
  readonly stewards: readonly PersonId[];
  /** The membership of the person who sends the command. */
  readonly officer: Membership;
  /** The membership of the person being relinked. */
  readonly standing: Membership;
  /** For a claim, the person being claimed. For a confirmation, the identity that made the claim. */
  readonly other: Person;
  /** If the sender's identity has claimed to be somebody before, that person's state. */
  readonly claimed: Person | undefined;
  /** When the person was imported from a register, if they have no identity yet. */
  readonly entered: ImportTime | undefined;
  readonly codeHashOf: (relinking: string) => string;
  readonly letterHashOf: (relinking: string) => string;
}

type Context = RelinkingContext & Act;

/** Stewards cannot start or confirm their own relinking. */
const mayHandleRelinking = ({ officer, actor }: Context, of: PersonId): boolean =>
  holdsRole(officer, 'steward') && actor !== of;

/** Who can confirm a relinking. */
export interface Confirmers {
  /** The stewards other than the one who started it and the person concerned. */
  readonly stewards: readonly PersonId[];
  /** Whether any other member can, because there is no such steward. */
  readonly isAnyMember: boolean;
}

/** A first identity takes effect without a wait in which to stop it, so it always takes a second steward. */
export function confirmersOf(
  {
    person: of,
    movedBy,
    isFirst,
  }: { readonly person: PersonId; readonly movedBy: PersonId; readonly isFirst: boolean },
  { rules, stewards }: Pick<RelinkingContext, 'rules' | 'stewards'>,
): Confirmers {
  const others = stewards.filter((one) => one !== of && one !== movedBy);
  return { stewards: others, isAnyMember: others.length === 0 && !isFirst && rules?.recovery !== undefined };
}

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
      const { actor, now, other, officer, rules } = context;
      const moved = state.relinking;
      const isFirst = !isLinked(state);
      const isAnyMember = moved && confirmersOf({ person: of, movedBy: moved.by, isFirst }, context).isAnyMember;
      const standsIn = isAnyMember && isMember(officer) && actor !== of;
      if (!standsIn && !mayHandleRelinking(context, of)) return refuse(rejections.StewardRequired());
      if (!moved || moved.confirmed || now >= moved.expiresAt || other.claims?.relinking !== moved.relinking)
        return refuse(rejections.NoRelinking());
      if (moved.by === actor) return refuse(isAnyMember ? rejections.AnotherMember() : rejections.AnotherSteward());
      // An imported member's first identity takes effect at once. The wait exists so that the holder of the old
      // identity can object, and they have no old identity.
      return accept({
        type: 'RelinkingConfirmed',
        data: {
          person: of,
          identity,
          by: [moved.by, actor],
          effectiveAt: isFirst ? now : after(now, recoveryWaitOf(rules)),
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

    ReplaceIdentity({ person: of }: ReplaceIdentity, state, context: Context): Decision<PersonEvent> {
      const { actor, now, entered, rules } = context;
      const confirmed = state.relinking?.confirmed;
      if (!confirmed || actor !== SYSTEM_ACTOR || now < confirmed.effectiveAt) return refuse(rejections.NoRelinking());
      const data = { person: of, identity: confirmed.identity };
      if (!isLinked(state)) return accept({ type: 'IdentityReplaced', data: entered ? { ...data, entered } : data });
      return accept({ type: 'IdentityReplaced', data: rules?.recovery ? { ...data, fixesBallots: true } : data });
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
export const importedMemberAdmissionProcess = process<PersonEvent | MembershipEvent, AdmitRegistered>()({
  name: 'registered-admission',
  version: 1,
  opens: {
    IdentityReplaced: ({ data: { person: of, entered } }) =>
      entered ? { key: of, data: { person: of, entered } } : undefined,
  },
  discharges: { MemberAdmitted: personIdOf },
  run: ({ data }) => commandToRun('AdmitRegistered', data),
});
