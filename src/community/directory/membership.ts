// A person's membership. It keeps the log position of each change, so that the roll can be worked out for any point in
// time.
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
  applySuspensionEvent,
  type DepartureReason,
  type StandingEvent,
  type SuspensionState,
} from './member-suspension.ts';
import type { PersonId } from './person.ts';
import type { ImportTime } from './relinking.events.ts';
import type { Office } from '../charter/offices.ts';

export const memberStream = (person: PersonId): string => `member-${person}`;

/**
 * The roles that stewards may grant when they admit somebody. Keeper is a job, so stewards can appoint one. Every other
 * role needs a vote.
 */
export const ROLES_AT_ADMISSION = ['member', 'keeper'] as const satisfies readonly Role[];

/** A steward sends this to confirm that an applicant is a different person from any member of the same name. */
export const NOT_A_NAMESAKE = 'new';

export type MembershipEvent =
  | StandingEvent
  /** `invitation` is absent when somebody reapplies after a refusal, a resignation or an expulsion. */
  | Event<'MembershipApplied', { readonly person: PersonId; readonly invitation?: string }>
  /** One steward has agreed to the admission, but the charter requires more. */
  | Event<'AdmissionSupported', { readonly person: PersonId; readonly by: PersonId; readonly roles: readonly Role[] }>
  /**
   * A person has become a member. `again` means that they had left or been expelled before. For a member imported from
   * a register, `entered` is when the import made them a member. `onPaper` means that they must still use a paper
   * ballot for proposals that were frozen before this event.
   */
  | Event<
      'MemberAdmitted',
      {
        readonly person: PersonId;
        readonly roles: readonly Role[];
        readonly as: 'founder' | 'admitted';
        readonly again?: true;
        readonly entered?: ImportTime;
        readonly onPaper?: true;
      }
    >
  /** Stewards have readmitted somebody who was struck off without a sign-in. They are an imported member again. */
  | Event<'MemberReadmitted', { readonly person: PersonId }>
  /** A vote has granted a role. `until` is when the term expires. Granting a role again starts a new term. */
  | Event<
      'RoleGranted',
      { readonly person: PersonId; readonly role: Office; readonly until?: Instant; readonly proposal: string }
    >
  /**
   * A vote has taken a role away. `wonIn` has the ids of the votes in which the person had won a term that had not
   * begun, and now never will. `notHeld` means that they had only such a term.
   */
  | Event<
      'RoleRecalled',
      {
        readonly person: PersonId;
        readonly role: Office;
        readonly proposal: string;
        readonly wonIn?: readonly string[];
        readonly notHeld?: true;
        /** Set if a restore had lost the recall. The record may then lack the proposal, or its result. */
        readonly repeated?: true;
      }
    >
  /** A winner will not begin the term that the votes in `wonIn` gave them. A term that they are serving goes on. */
  | Event<'RoleDeclined', { readonly person: PersonId; readonly role: Office; readonly wonIn: readonly string[] }>
  /** The term has expired. */
  | Event<'RoleEnded', { readonly person: PersonId; readonly role: Office; readonly until: Instant }>
  | Event<'RoleLaidDown', { readonly person: PersonId; readonly role: Office }>;

export const membershipEvents = describeEvents<MembershipEvent>({
  ...standingEvents,
  MembershipApplied: {
    wire: 'community.membership-applied.v1',
    visibility: ({ person }) => ['community', { person }],
    routineOf: ({ person }) => person,
  },
  AdmissionSupported: {
    wire: 'community.admission-supported.v1',
    routineOf: ({ person }) => person,
    visibility: ({ person }) => ['community', { person }],
  },
  MemberAdmitted: {
    wire: 'community.member-admitted.v1',
    visibility: ({ person }) => ['community', { person }],
    routineOf: ({ person }) => person,
  },
  MemberReadmitted: {
    wire: 'community.member-readmitted.v1',
    visibility: 'community',
    touches: ({ person }) => [memberStream(person)],
  },
  RoleGranted: { wire: 'community.role-granted.v1', visibility: 'community' },
  RoleRecalled: { wire: 'community.role-recalled.v1', visibility: 'community' },
  RoleDeclined: { wire: 'community.role-declined.v1', visibility: 'community' },
  RoleEnded: { wire: 'community.role-ended.v1', visibility: 'community' },
  RoleLaidDown: { wire: 'community.role-laid-down.v1', visibility: 'community' },
});

export const MEMBERSHIP_STATES = ['applied', 'refused', 'member', 'suspended', 'left', 'expelled'] as const;
export type MembershipState = (typeof MEMBERSHIP_STATES)[number];

export interface Membership extends SuspensionState {
  readonly status: 'none' | MembershipState;
  /** Empty for non-members, but for an outside auditor. A suspended member keeps these roles but cannot use them. */
  readonly roles: readonly Role[];
  /** The end dates of roles held for a fixed term. */
  readonly terms?: Readonly<Partial<Record<Office, Instant>>>;
  /**
   * Ids of the proposals about this person (to grant or recall a role, or to expel them) that have been carried out.
   */
  readonly carriedOut?: readonly string[];
  /** Ids of the votes whose term the person declined, or lost by a recall, before it began. */
  readonly forgone?: readonly string[];
  /** The periods of membership, which decide which rolls the person is on. */
  readonly admissions?: readonly Admission[];
  /** Refusals of the latest application: the stewards who refused, in order, and the time of the last refusal in ms. */
  readonly refusal?: { readonly by: readonly PersonId[]; readonly time: number; readonly appealed: boolean };
  /** Stewards who would admit the applicant, and the roles that each would give. */
  readonly support?: readonly { readonly by: PersonId; readonly roles: readonly Role[] }[];
  /** Set while the member is being struck off. `effectiveAt` is set once a second steward has confirmed. */
  readonly striking?: { readonly by: PersonId; readonly because: DepartureReason; readonly effectiveAt?: Instant };
  /** When the membership ended, in ms. */
  readonly endedAt?: number;
}

/** True for a member who is not suspended. */
export const isMember = (state: Membership): boolean => state.status === 'member';

export const isMemberOrSuspended = ({ status }: Membership): boolean => status === 'member' || status === 'suspended';

/** A suspended or expelled person may not act for the community or its facilities. */
export const isBarred = ({ status }: Membership): boolean => status === 'suspended' || status === 'expelled';

export const holdsRole = (state: Membership, role: Role): boolean => isMember(state) && state.roles.includes(role);

/** When an outside auditor's term ends. She is no member, so `holdsRole` is false, and she can only read. */
export const outsideAuditTermOf = (state: Membership): Instant | undefined =>
  isMemberOrSuspended(state) ? undefined : state.terms?.auditor;

/**
 * A period of membership, as a range of log positions. A person is on the roll of the proposals that were frozen within
 * that range. The fold, the view and recounts from the log all use this type.
 */
export interface Admission {
  readonly position: number;
  /** When the membership began, as a log timestamp in ms. */
  readonly time: number;
  readonly as: 'founder' | 'admitted';
  /** The log position at which this period ended. Absent while it lasts. */
  readonly until?: number;
  /**
   * For a member imported from a register, the log position at which they first got a sign-in identity. For proposals
   * frozen before then, they must use a paper ballot.
   */
  readonly onScreenSince?: number;
}

/** The log position and time at which a proposal was frozen. */
export interface FreezePoint {
  readonly position: number;
  /** A log timestamp in ms. */
  readonly time: number;
}

const coversPosition = ({ position, until = Infinity }: Admission, at: number): boolean => position <= at && at < until;

/**
 * Whether a period of membership puts the person on a proposal's roll. The proposal must have been frozen during the
 * period, and at least `wait` after the membership began. Founders need not wait.
 */
export const qualifiesForRoll = (admission: Admission, freeze: FreezePoint, wait: Duration): boolean =>
  coversPosition(admission, freeze.position) &&
  (admission.as === 'founder' || admission.time + msOfDuration(wait) <= freeze.time);

/**
 * Whether the person is on the roll of a frozen proposal. A later suspension or expulsion does not take their vote
 * away. Only resigning does.
 */
export const isOnRoll = (
  { admissions = [] }: Pick<Membership, 'admissions'>,
  freeze: FreezePoint,
  wait: Duration,
): boolean => admissions.some((admission) => qualifiesForRoll(admission, freeze, wait));

/**
 * Whether the person could be on the roll of a proposal that is frozen now. A suspended member could, until the
 * suspension is final.
 */
export const isEligibleForNewRolls = (admissions: readonly Admission[] = []): boolean =>
  admissions.some(({ until }) => until === undefined);

/** The events that add a person to the roll or remove them from it. */
export const ROLL_EVENTS = [
  'MemberAdmitted',
  'MemberReadmitted',
  'SuspensionConfirmed',
  'MemberReinstated',
  'MemberLeft',
  'MemberExpelled',
] as const satisfies readonly MembershipEvent['type'][];

function closeLastAdmission(before: readonly Admission[], until: number): readonly Admission[] {
  const last = before.at(-1);
  return last && last.until === undefined ? [...before.slice(0, -1), { ...last, until }] : before;
}

/**
 * Returns the periods of membership of an imported member who has just got a sign-in identity. If the caller has also
 * read the register import, `before` already contains the period that began with it. Otherwise that period is created
 * from `entered`.
 */
function admissionsAfterFirstSignIn(
  before: readonly Admission[],
  { as, onPaper }: Pick<Admission, 'as'> & { readonly onPaper?: true },
  entered: ImportTime,
  position: number,
): readonly Admission[] {
  const own: readonly Admission[] = before.length > 0 ? before : [{ ...entered, as }];
  return onPaper ? own.map((one) => ({ ...one, onScreenSince: position })) : own;
}

export function applyEventToAdmissions(
  before: readonly Admission[],
  event: Recorded<MembershipEvent>,
): readonly Admission[] {
  const { position } = event;
  const last = before.at(-1);
  switch (event.type) {
    case 'MemberAdmitted':
      return event.data.entered
        ? admissionsAfterFirstSignIn(before, event.data, event.data.entered, position)
        : [...before, { position, time: event.time, as: event.data.as }];
    case 'MemberReadmitted':
      return [...before, { position, time: event.time, as: 'admitted' }];
    case 'SuspensionConfirmed':
    case 'MemberExpelled':
      return closeLastAdmission(before, position);
    case 'MemberReinstated':
      return last?.until === undefined ? before : [...before, { position, time: last.time, as: last.as }];
    case 'MemberLeft':
      // A member who resigns is removed from all rolls, even those of open votes. A member who is struck off stays on
      // the rolls of proposals that were already frozen.
      return event.data.because ? closeLastAdmission(before, position) : [];
    default:
      return before;
  }
}

/** An outside auditor who joins keeps her term. */
const keptAuditRole = (state: Membership): Role[] => (outsideAuditTermOf(state) ? ['auditor'] : []);

function removeRole(state: Membership, role: Office): Membership {
  const { [role]: _, ...terms } = state.terms ?? {};
  return { ...state, roles: state.roles.filter((one) => one !== role), terms };
}

const markCarriedOut = (state: Membership, proposal: string): Membership => ({
  ...state,
  carriedOut: [...(state.carriedOut ?? []), proposal],
});

const forgoTerms = (state: Membership, wonIn?: readonly string[]): Membership =>
  wonIn ? { ...state, forgone: [...(state.forgone ?? []), ...wonIn] } : state;

/** Ends the membership, and clears the person's roles, terms of office and any pending striking off. */
const endMembership = (state: Membership, status: 'left' | 'expelled', time: number): Membership => {
  const { terms: _, striking: __, ...rest } = state;
  return { ...rest, status, roles: [], endedAt: time };
};

function evolve(before: Membership, event: Recorded<MembershipEvent>): Membership {
  const state = applyMembershipEvent(before, event);
  const admissions = before.admissions ?? [];
  const after = applyEventToAdmissions(admissions, event);
  return after === admissions ? state : { ...state, admissions: after };
}

function applyMembershipEvent(state: Membership, event: Recorded<MembershipEvent>): Membership {
  switch (event.type) {
    case 'MembershipApplied': {
      const { refusal: _, support: __, ...rest } = state;
      return { ...rest, status: 'applied', roles: keptAuditRole(state) };
    }
    case 'AdmissionSupported': {
      const { by, roles } = event.data;
      return { ...state, support: [...(state.support ?? []), { by, roles }] };
    }
    case 'ApplicationRefused': {
      const { by = [], appealed = false } = state.refusal ?? {};
      // A steward who refuses takes back her yes.
      const support = (state.support ?? []).filter((one) => one.by !== event.data.by);
      return {
        ...state,
        status: 'refused',
        support,
        refusal: { by: [...by, event.data.by], time: event.time, appealed },
      };
    }
    case 'RefusalAppealed':
      return {
        ...state,
        status: 'applied',
        ...(state.refusal ? { refusal: { ...state.refusal, appealed: true } } : {}),
      };
    case 'MemberAdmitted': {
      // An admission shows that the person is still here, so cancel any striking off.
      const { striking: _, ...rest } = state;
      return { ...rest, status: 'member', roles: [...event.data.roles, ...keptAuditRole(state)] };
    }
    case 'MemberReadmitted':
      // An imported member has this status until they first sign in.
      return { status: 'none', roles: [] };
    case 'RoleGranted': {
      const { role, until, proposal } = event.data;
      const { [role]: _, ...terms } = state.terms ?? {};
      const roles = state.roles.includes(role) ? state.roles : [...state.roles, role];
      return markCarriedOut(
        { ...state, roles, terms: until === undefined ? terms : { ...terms, [role]: until } },
        proposal,
      );
    }
    case 'RoleRecalled':
      return markCarriedOut(forgoTerms(removeRole(state, event.data.role), event.data.wonIn), event.data.proposal);
    case 'RoleDeclined':
      return forgoTerms(state, event.data.wonIn);
    case 'RoleEnded':
    case 'RoleLaidDown':
      return removeRole(state, event.data.role);
    default:
      return applyStandingEvent(state, event);
  }
}

function applyStandingEvent(state: Membership, event: Recorded<StandingEvent>): Membership {
  const { motions: _, suspension: __, suspended: ___, ...rest } = state;
  const next: Membership = { ...rest, ...applySuspensionEvent(state, event) };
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
      return endMembership(next, 'left', event.time);
    case 'MemberExpelled':
      return markCarriedOut(endMembership(next, 'expelled', event.time), event.data.proposal);
    default:
      return next;
  }
}

export const membership: Fold<MembershipEvent, Membership> = {
  name: 'membership',
  initial: { status: 'none', roles: [] },
  evolve,
};
