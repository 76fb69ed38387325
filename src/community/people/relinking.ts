// Relinking: a person who has lost the own identity is known by another one. Two stewards say so, the person and everybody who could object is told, and a
// week goes by in which it can be stopped. Whatever the person is and has stays as it is: the PersonId does.
import { accept, after, decider, isUuid, refuse, SYSTEM_ACTOR, type Act, type Decision } from '#kernel';
import { owes, process } from '#runtime';
import { codeHash } from './invitation.ts';
import { typedLetterCode } from './letter-code.ts';
import type { AdmitRegistered } from '../membership/membership.commands.ts';
import { holdsRole, isBarred, type Membership, type MembershipEvent } from '../membership/membership.ts';
import type { PersonErased } from './erasure.events.ts';
import { isIdentityOf, isLinked, person, type Person, type PersonEvent, type PersonId } from './person.ts';
import { communityRejections as rejections } from '../rejections.ts';
import type { Entered } from './relinking.events.ts';
import type {
  ClaimPerson,
  ConfirmRelinking,
  MoveRelinking,
  ReplaceIdentity,
  StopRelinking,
} from './relinking.commands.ts';
import { personIdOf } from '../membership/person-id.ts';

/** To find the person, and for a second steward to recognise it. */
const TO_CONFIRM = { days: 7 };
/** A letter has to be printed, carried there, and opened. */
const BY_LETTER = { days: 42 };
/** For the person, if it was not lost at all, and for every steward. */
const TO_STOP = { days: 7 };

export interface RelinkingContext {
  /** Who acts. */
  readonly officer: Membership;
  /** Of the person whom it is about. */
  readonly standing: Membership;
  /** Who claims to be the person, or the person who is claimed to be. */
  readonly other: Person;
  /** Whom the identity that acts has claimed to be before. */
  readonly claimed: Person | undefined;
  /** Since when the person is a member who was on a register and has no identity yet. */
  readonly entered: Entered | undefined;
  readonly codeHashOf: (relinking: string) => string;
  readonly letterHashOf: (relinking: string) => string;
}

type Context = RelinkingContext & Act;

/** Whether a steward may have a part in it: not in the own case. */
const mayJudge = ({ officer, actor }: Context, of: PersonId): boolean => holdsRole(officer, 'steward') && actor !== of;

export const relinking = decider<PersonEvent, Person>()({
  ...person,
  decide: {
    MoveRelinking({ person: of, byLetter = false }: MoveRelinking, state, context: Context): Decision<PersonEvent> {
      const { actor, now, newId, entered, codeHashOf, letterHashOf } = context;
      if (!mayJudge(context, of)) return refuse(rejections.StewardRequired());
      if (!isLinked(state) && !entered) return refuse(rejections.PersonNotLinked());
      if (state.relinking?.confirmed) return refuse(rejections.RelinkingUnderWay());
      // Who has an identity shows a steward who it is.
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
          expiresAt: after(now, byLetter ? BY_LETTER : TO_CONFIRM),
          ...letter,
        },
      });
    },

    /** On the stream of the identity, so that it is nobody else's from then on. */
    ClaimPerson(
      { person: of, code }: ClaimPerson,
      state,
      { other, claimed, actor, now }: Context,
    ): Decision<PersonEvent> {
      if (!isUuid(actor)) return refuse(rejections.PersonRequired());
      const moved = other.relinking;
      const isRight =
        moved !== undefined &&
        (codeHash(code) === moved.codeHash || codeHash(typedLetterCode(code)) === moved.letterHash);
      if (!isRight || moved.confirmed || now >= moved.expiresAt) return refuse(rejections.RelinkingNotValid());
      const isAnothers = claimed !== undefined && isIdentityOf(actor, claimed);
      if (isLinked(state) || isAnothers || actor === of || state.claims?.relinking === moved.relinking)
        return refuse(rejections.AlreadyLinked());
      return accept({ type: 'PersonClaimed', data: { identity: actor, person: of, relinking: moved.relinking } });
    },

    ConfirmRelinking({ person: of, identity }: ConfirmRelinking, state, context: Context): Decision<PersonEvent> {
      const { actor, now, other } = context;
      if (!mayJudge(context, of)) return refuse(rejections.StewardRequired());
      const moved = state.relinking;
      if (!moved || moved.confirmed || now >= moved.expiresAt || other.claims?.relinking !== moved.relinking)
        return refuse(rejections.NoRelinking());
      if (moved.by === actor) return refuse(rejections.AnotherSteward());
      // Who had no identity before has nobody to be told.
      return accept({
        type: 'RelinkingConfirmed',
        data: { person: of, identity, by: [moved.by, actor], effectiveAt: isLinked(state) ? after(now, TO_STOP) : now },
      });
    },

    /** Who has stolen an identity could stop it for ever: while the member is suspended, stewards alone can. */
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

export const identityReplacing = process<PersonEvent | PersonErased>()({
  name: 'identity-replacing',
  version: 1,
  opens: { RelinkingConfirmed: (event) => ({ key: personIdOf(event), due: event.data.effectiveAt }) },
  discharges: { RelinkingStopped: personIdOf, IdentityReplaced: personIdOf, PersonErased: personIdOf },
  run: ({ key }) => owes<ReplaceIdentity>('ReplaceIdentity', { person: key }),
});

/** Who was on a register, and has an identity now, is a member like all others, since the register was entered. */
export const registeredAdmission = process<PersonEvent | MembershipEvent>()({
  name: 'registered-admission',
  version: 1,
  opens: {
    IdentityReplaced: ({ data: { person: of, entered } }) =>
      entered ? { key: of, data: { person: of, entered } } : undefined,
  },
  discharges: { MemberAdmitted: personIdOf },
  run: ({ data }) => owes<AdmitRegistered>('AdmitRegistered', data as AdmitRegistered),
});
