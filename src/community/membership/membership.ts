// A person's membership, with the positions at which it changed: so that it can be asked who was a member at any point.
import {
  describeEvents,
  msOfDuration,
  type Duration,
  type Event,
  type Fold,
  type Instant,
  type Recorded,
  type Role,
} from '#kernel';
import {
  standingEvents,
  suspensionAfter,
  type Gone,
  type StandingEvent,
  type SuspensionState,
} from './member-suspension.ts';
import type { PersonId } from '../people/person.ts';
import type { Entered } from '../people/relinking.events.ts';

export const memberStream = (person: PersonId): string => `member-${person}`;

/** Roles that are granted, for a term or until another decision, and recalled. `member` comes with the membership and goes with it. */
export const OFFICES = [
  'steward',
  'keeper',
  'guardian',
  'chronicler',
  'auditor',
  'arbiter',
] as const satisfies readonly Role[];
export type Office = (typeof OFFICES)[number];

/** Roles that a steward may give at admission: who moves material is appointed for the work. Every other one needs a decision of all. */
export const ROLES_AT_ADMISSION = ['member', 'keeper'] as const satisfies readonly Role[];

/** What a steward says of who is none of the members of the same name. */
export const ANOTHER = 'new';

export type MembershipEvent =
  | StandingEvent
  /** `invitation`: absent where somebody applies anew, who was refused, has left or was expelled. */
  | Event<'MembershipApplied', { readonly person: PersonId; readonly invitation?: string }>
  /** By a steward, where the charter asks for more than one. */
  | Event<'AdmissionSupported', { readonly person: PersonId; readonly by: PersonId; readonly roles: readonly Role[] }>
  /** `again`: of who had left or was expelled. `entered`: of who was a member since then already, by a register; `onPaper`: and has votes on paper alone where they are frozen by now. */
  | Event<
      'MemberAdmitted',
      {
        readonly person: PersonId;
        readonly roles: readonly Role[];
        readonly as: 'founder' | 'admitted';
        readonly again?: true;
        readonly entered?: Entered;
        readonly onPaper?: true;
      }
    >
  /** By the vote on a proposal. `until`: when the term ends by itself. Of a role that is held already: for a new term. */
  | Event<
      'RoleGranted',
      { readonly person: PersonId; readonly role: Office; readonly until?: Instant; readonly proposal: string }
    >
  | Event<'RoleRecalled', { readonly person: PersonId; readonly role: Office; readonly proposal: string }>
  /** The term was over. */
  | Event<'RoleEnded', { readonly person: PersonId; readonly role: Office; readonly until: Instant }>
  | Event<'RoleLaidDown', { readonly person: PersonId; readonly role: Office }>;

export const membershipEvents = describeEvents<MembershipEvent>({
  ...standingEvents,
  MembershipApplied: { wire: 'community.membership-applied.v1', visibility: ({ person }) => ['community', { person }] },
  AdmissionSupported: {
    wire: 'community.admission-supported.v1',
    visibility: ({ person }) => ['community', { person }],
  },
  MemberAdmitted: { wire: 'community.member-admitted.v1', visibility: ({ person }) => ['community', { person }] },
  RoleGranted: { wire: 'community.role-granted.v1', visibility: 'community' },
  RoleRecalled: { wire: 'community.role-recalled.v1', visibility: 'community' },
  RoleEnded: { wire: 'community.role-ended.v1', visibility: 'community' },
  RoleLaidDown: { wire: 'community.role-laid-down.v1', visibility: 'community' },
});

export const MEMBERSHIP_STATES = ['applied', 'refused', 'member', 'suspended', 'left', 'expelled'] as const;
export type MembershipState = (typeof MEMBERSHIP_STATES)[number];

export interface Membership extends SuspensionState {
  readonly status: 'none' | MembershipState;
  /** Of who is suspended they rest; of others than members there are none. */
  readonly roles: readonly Role[];
  /** When the terms of roles end that are held for a time. */
  readonly terms?: Readonly<Partial<Record<Office, Instant>>>;
  /** Proposals whose decisions about the person have been carried out. */
  readonly carriedOut?: readonly string[];
  /** On which rolls the person stands. */
  readonly admissions?: readonly Admission[];
  /** Of the last application: by whom, one after the other, and when last (ms). */
  readonly refusal?: { readonly by: readonly PersonId[]; readonly time: number; readonly appealed: boolean };
  /** Stewards who would admit the applicant, and the roles that each would give. */
  readonly support?: readonly { readonly by: PersonId; readonly roles: readonly Role[] }[];
  /** Stewards say that the person is gone; `effectiveAt`: when two do. */
  readonly striking?: { readonly by: PersonId; readonly because: Gone; readonly effectiveAt?: Instant };
  /** When the membership ended, ms. */
  readonly endedAt?: number;
}

/** In good standing: not suspended. */
export const isMember = (state: Membership): boolean => state.status === 'member';

/** A member, suspended or not. */
export const belongs = ({ status }: Membership): boolean => status === 'member' || status === 'suspended';

/** Suspended or expelled: such a person acts neither for the community nor for its facilities. */
export const isBarred = ({ status }: Membership): boolean => status === 'suspended' || status === 'expelled';

export const holdsRole = (state: Membership, role: Role): boolean => isMember(state) && state.roles.includes(role);

/** The facts on which the roll rests: from where to where somebody is counted. The fold, the view and a count from the log know them alike. */
export interface Admission {
  readonly position: number;
  /** Log time from which the membership counts, ms. */
  readonly time: number;
  readonly as: 'founder' | 'admitted';
  /** Position from which it does not hold any more. */
  readonly until?: number;
  /** Position at which the person got an identity, who had none before: votes that were frozen by then are cast on paper. */
  readonly onScreenSince?: number;
}

/** A proposal's freeze as the roll sees it. */
export interface FreezePoint {
  readonly position: number;
  /** Log time, ms. */
  readonly time: number;
}

const holdsAt = ({ position, until = Infinity }: Admission, at: number): boolean => position <= at && at < until;

/** Admitted at or before the freeze's own position and not gone by then, and a member for long enough; founders need not wait. */
export const standsOnRoll = (admission: Admission, freeze: FreezePoint, wait: Duration): boolean =>
  holdsAt(admission, freeze.position) &&
  (admission.as === 'founder' || admission.time + msOfDuration(wait) <= freeze.time);

/**
 * Whether somebody has a vote by the roll of a freeze. Nobody else takes it away: who was suspended or expelled since still has it. Who has
 * left has given it up.
 */
export const isOnRoll = (
  { admissions = [] }: Pick<Membership, 'admissions'>,
  freeze: FreezePoint,
  wait: Duration,
): boolean => admissions.some((admission) => standsOnRoll(admission, freeze, wait));

/** Whether a roll that is frozen now could have the person on it: a member, also one whose suspension does not stand yet. */
export const hasSuffrage = (admissions: readonly Admission[] = []): boolean =>
  admissions.some(({ until }) => until === undefined);

/** Events that move somebody on or off the roll. */
export const ROLL_EVENTS = [
  'MemberAdmitted',
  'SuspensionConfirmed',
  'MemberReinstated',
  'MemberLeft',
  'MemberExpelled',
] as const satisfies readonly MembershipEvent['type'][];

function closed(before: readonly Admission[], until: number): readonly Admission[] {
  const last = before.at(-1);
  return last && last.until === undefined ? [...before.slice(0, -1), { ...last, until }] : before;
}

/** Of who was a member by a register, and has an identity from here on. Counts that know the register have the admission already. */
function identified(
  before: readonly Admission[],
  { as, onPaper }: Pick<Admission, 'as'> & { readonly onPaper?: true },
  entered: Entered,
  position: number,
): readonly Admission[] {
  const own: readonly Admission[] = before.length > 0 ? before : [{ ...entered, as }];
  return onPaper ? own.map((one) => ({ ...one, onScreenSince: position })) : own;
}

/** A person's admissions after an event. */
export function admissionsAfter(before: readonly Admission[], event: Recorded<MembershipEvent>): readonly Admission[] {
  const { position } = event;
  const last = before.at(-1);
  switch (event.type) {
    case 'MemberAdmitted':
      return event.data.entered
        ? identified(before, event.data, event.data.entered, position)
        : [...before, { position, time: event.time, as: event.data.as }];
    case 'SuspensionConfirmed':
    case 'MemberExpelled':
      return closed(before, position);
    case 'MemberReinstated':
      return last?.until === undefined ? before : [...before, { position, time: last.time, as: last.as }];
    case 'MemberLeft':
      // Only an own act gives up a vote.
      return event.data.because ? closed(before, position) : [];
    default:
      return before;
  }
}

function without(state: Membership, role: Office): Membership {
  const { [role]: _, ...terms } = state.terms ?? {};
  return { ...state, roles: state.roles.filter((one) => one !== role), terms };
}

const carriedOut = (state: Membership, proposal: string): Membership => ({
  ...state,
  carriedOut: [...(state.carriedOut ?? []), proposal],
});

/** The membership is over; what was decided about the person stays carried out. */
const ended = (state: Membership, status: 'left' | 'expelled', time: number): Membership => {
  const { terms: _, striking: __, ...rest } = state;
  return { ...rest, status, roles: [], endedAt: time };
};

function evolve(before: Membership, event: Recorded<MembershipEvent>): Membership {
  const state = moved(before, event);
  const admissions = before.admissions ?? [];
  const after = admissionsAfter(admissions, event);
  return after === admissions ? state : { ...state, admissions: after };
}

function moved(state: Membership, event: Recorded<MembershipEvent>): Membership {
  switch (event.type) {
    case 'MembershipApplied': {
      const { refusal: _, support: __, ...rest } = state;
      return { ...rest, status: 'applied', roles: [] };
    }
    case 'AdmissionSupported': {
      const { by, roles } = event.data;
      return { ...state, support: [...(state.support ?? []), { by, roles }] };
    }
    case 'ApplicationRefused': {
      const { by = [], appealed = false } = state.refusal ?? {};
      return { ...state, status: 'refused', refusal: { by: [...by, event.data.by], time: event.time, appealed } };
    }
    case 'RefusalAppealed':
      return {
        ...state,
        status: 'applied',
        ...(state.refusal ? { refusal: { ...state.refusal, appealed: true } } : {}),
      };
    case 'MemberAdmitted': {
      // Who is admitted is here.
      const { striking: _, ...rest } = state;
      return { ...rest, status: 'member', roles: event.data.roles };
    }
    case 'RoleGranted': {
      const { role, until, proposal } = event.data;
      const { [role]: _, ...terms } = state.terms ?? {};
      const roles = state.roles.includes(role) ? state.roles : [...state.roles, role];
      return carriedOut(
        { ...state, roles, terms: until === undefined ? terms : { ...terms, [role]: until } },
        proposal,
      );
    }
    case 'RoleRecalled':
      return carriedOut(without(state, event.data.role), event.data.proposal);
    case 'RoleEnded':
    case 'RoleLaidDown':
      return without(state, event.data.role);
    default:
      return stoodAfter(state, event);
  }
}

function stoodAfter(state: Membership, event: Recorded<StandingEvent>): Membership {
  const { motions: _, suspension: __, suspended: ___, ...rest } = state;
  const next: Membership = { ...rest, ...suspensionAfter(state, event) };
  switch (event.type) {
    case 'StrikingMoved':
    case 'StrikingConfirmed': {
      const { by, because } = event.data;
      return {
        ...next,
        striking: {
          by,
          because,
          ...(event.type === 'StrikingConfirmed' ? { effectiveAt: event.data.effectiveAt } : {}),
        },
      };
    }
    case 'StrikingStopped': {
      const { striking: ____, ...going } = next;
      return going;
    }
    case 'MemberSuspended':
      return { ...next, status: 'suspended' };
    case 'MemberReinstated':
      return { ...next, status: 'member' };
    case 'MemberLeft':
      return ended(next, 'left', event.time);
    case 'MemberExpelled':
      return carriedOut(ended(next, 'expelled', event.time), event.data.proposal);
    default:
      return next;
  }
}

export const membership: Fold<MembershipEvent, Membership> = {
  name: 'membership',
  initial: { status: 'none', roles: [] },
  evolve,
};
