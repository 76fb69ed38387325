// Events that change a member's standing (refusal, suspension, appeal, reinstatement, leaving, expulsion), and the
// suspension part of a membership's state.
import { describeEvents, msOf, type Event, type Instant, type Recorded, type Role } from '#kernel';
import type { Encrypted } from '#runtime';
import type { PersonId } from './person.ts';

/** The grounds for a suspension. All are actions, never opinions, proposals or votes. */
export const MISCONDUCT = [
  'threat-or-violence',
  'harassment',
  'taking-of-material',
  'impersonation',
  'disruption',
] as const;
export type Misconduct = (typeof MISCONDUCT)[number];

export const APPEAL_FINDINGS = ['upheld', 'overturned'] as const;
export type AppealFinding = (typeof APPEAL_FINDINGS)[number];

/**
 * Why a suspension ended:
 * - term-over: its time ran out
 * - overturned: the judges overturned it
 * - no-ruling: the judges did not rule in time
 * - no-judge: no impartial judge could be drawn
 * - lifted: a steward who imposed it lifted it
 */
export type ReinstatementReason = 'term-over' | 'overturned' | 'no-ruling' | 'no-judge' | 'lifted';

/** `left` is for a member without a sign-in, who cannot resign. */
export const DEPARTURE_REASONS = ['died', 'moved-away', 'entered-twice', 'left'] as const;
export type DepartureReason = (typeof DEPARTURE_REASONS)[number];

type OfPerson = { readonly person: PersonId };
/** `roles` lists the roles that the event suspends, restores or ends. */
type WithRoles = OfPerson & { readonly roles: readonly Role[] };

export type StandingEvent =
  | Event<'ApplicationRefused', OfPerson & { readonly by: PersonId; readonly reasons: Encrypted }>
  /** The applicant has appealed against the refusal. The application is open again, for another steward to decide. */
  | Event<'RefusalAppealed', OfPerson & { readonly statement: Encrypted }>
  /** One steward has proposed a suspension. It lapses unless a second steward confirms it by `lapsesAt`. */
  | Event<
      'SuspensionMoved',
      OfPerson & {
        readonly by: PersonId;
        readonly ground: Misconduct;
        readonly reasons: Encrypted;
        readonly until: Instant;
        readonly lapsesAt: Instant;
      }
    >
  | Event<
      'MemberSuspended',
      WithRoles & {
        readonly by: readonly PersonId[];
        readonly ground: Misconduct;
        readonly until: Instant;
        readonly appealUntil: Instant;
      }
    >
  | Event<'SuspensionAppealed', OfPerson & { readonly statement: Encrypted; readonly rulingUntil: Instant }>
  /**
   * The judges of an appeal have been drawn at random. Anyone can check the result by repeating the draw from `seed`
   * and `candidates`.
   */
  | Event<
      'JudgesDrawn',
      OfPerson & {
        readonly seed: string;
        readonly candidates: readonly PersonId[];
        readonly judges: readonly PersonId[];
      }
    >
  | Event<
      'SuspensionJudged',
      OfPerson & { readonly judge: PersonId; readonly finding: AppealFinding; readonly reasons: Encrypted }
    >
  /** The suspension is final. While it lasts, the person is not on the roll of any newly frozen proposal. */
  | Event<'SuspensionConfirmed', OfPerson & { readonly because: 'no-appeal' | 'upheld' }>
  | Event<'MemberReinstated', WithRoles & { readonly because: ReinstatementReason }>
  /**
   * A steward proposes striking off a member who is gone or was entered twice. A second steward must confirm this. Even
   * then, it can be stopped until `effectiveAt`.
   */
  | Event<'StrikingMoved', OfPerson & { readonly by: PersonId; readonly because: DepartureReason }>
  | Event<
      'StrikingConfirmed',
      OfPerson & { readonly by: PersonId; readonly because: DepartureReason; readonly effectiveAt: Instant }
    >
  | Event<'StrikingStopped', OfPerson & { readonly by: PersonId }>
  /** `because` is set if the member was struck off, and absent if they resigned. */
  | Event<'MemberLeft', WithRoles & { readonly because?: DepartureReason }>
  /** `repeated` is set if a restore had lost the expulsion. The record may then lack the proposal, or its result. */
  | Event<'MemberExpelled', WithRoles & { readonly proposal: string; readonly repeated?: true }>;

export type JudgesDraw = Omit<Extract<StandingEvent, { type: 'JudgesDrawn' }>['data'], 'person'>;

const visibleToMembersAndPerson = ({ person }: OfPerson) => ['community', { person }] as const;
const visibleToOfficersAndPerson = ({ person }: OfPerson) => [{ role: 'steward' }, { role: 'guardian' }, { person }];

export const standingEvents = describeEvents<StandingEvent>({
  ApplicationRefused: { wire: 'community.application-refused.v1', visibility: visibleToMembersAndPerson },
  RefusalAppealed: { wire: 'community.refusal-appealed.v1', visibility: visibleToMembersAndPerson },
  SuspensionMoved: { wire: 'community.suspension-moved.v1', visibility: visibleToOfficersAndPerson },
  MemberSuspended: { wire: 'community.member-suspended.v1', visibility: visibleToMembersAndPerson },
  SuspensionAppealed: { wire: 'community.suspension-appealed.v1', visibility: visibleToMembersAndPerson },
  JudgesDrawn: { wire: 'community.judges-drawn.v1', visibility: visibleToMembersAndPerson },
  SuspensionJudged: { wire: 'community.suspension-judged.v1', visibility: visibleToMembersAndPerson },
  SuspensionConfirmed: { wire: 'community.suspension-confirmed.v1', visibility: visibleToMembersAndPerson },
  MemberReinstated: { wire: 'community.member-reinstated.v1', visibility: visibleToMembersAndPerson },
  StrikingMoved: { wire: 'community.striking-moved.v1', visibility: visibleToMembersAndPerson },
  StrikingConfirmed: { wire: 'community.striking-confirmed.v1', visibility: visibleToMembersAndPerson },
  StrikingStopped: { wire: 'community.striking-stopped.v1', visibility: visibleToMembersAndPerson },
  MemberLeft: { wire: 'community.member-left.v1', visibility: visibleToMembersAndPerson },
  MemberExpelled: { wire: 'community.member-expelled.v1', visibility: visibleToMembersAndPerson },
});

/** A suspension that one steward has proposed. */
interface Motion {
  /** The log position at which the suspension was proposed. It serves as the motion's id. */
  readonly motion: number;
  readonly by: PersonId;
  readonly ground: Misconduct;
  readonly until: Instant;
  readonly lapsesAt: Instant;
}

export interface Appeal {
  /** The appeal's log position and time, which seed the draw of judges. */
  readonly filed: { readonly position: number; readonly time: number };
  readonly rulingUntil: Instant;
  readonly judges?: readonly PersonId[];
  readonly opinions: readonly { readonly judge: PersonId; readonly finding: AppealFinding }[];
}

export interface MemberSuspension {
  readonly by: readonly PersonId[];
  /** When the suspension began, as a log timestamp in ms. */
  readonly since: number;
  readonly until: Instant;
  readonly appealUntil: Instant;
  readonly appeal?: Appeal;
  /** Set if the member did not appeal in time, or the judges upheld the suspension. */
  readonly confirmed?: true;
}

/** The start and end of a past suspension, as timestamps in ms. */
interface TimeSuspended {
  readonly since: number;
  readonly until: number;
}

/** The part of a membership's state that tracks suspensions. */
export interface SuspensionState {
  /** Proposed suspensions that await a second steward. Only each steward's latest one is kept. */
  readonly motions?: readonly Motion[];
  readonly suspension?: MemberSuspension;
  /** Past suspensions. */
  readonly suspended?: readonly TimeSuspended[];
  /** If the membership ended during a suspension, when that suspension would have ended. */
  readonly outlasting?: Instant;
}

export function applySuspensionEvent(state: SuspensionState, event: Recorded<StandingEvent>): SuspensionState {
  const { motions = [], suspension, suspended = [] } = state;
  switch (event.type) {
    case 'SuspensionMoved': {
      const { by, ground, until, lapsesAt } = event.data;
      return {
        ...state,
        motions: [...motions.filter((one) => one.by !== by), { motion: event.position, by, ground, until, lapsesAt }],
      };
    }
    case 'MemberSuspended': {
      const { by, until, appealUntil } = event.data;
      return { suspended, suspension: { by, since: event.time, until, appealUntil } };
    }
    case 'MemberReinstated':
    case 'MemberLeft':
    case 'MemberExpelled':
      return {
        suspended: suspension ? [...suspended, { since: suspension.since, until: event.time }] : suspended,
        ...(suspension && event.type !== 'MemberReinstated' ? { outlasting: suspension.until } : {}),
      };
    default:
      return suspension ? { ...state, suspension: applyAppealEvent(suspension, event) } : state;
  }
}

function applyAppealEvent(suspension: MemberSuspension, event: Recorded<StandingEvent>): MemberSuspension {
  const { appeal } = suspension;
  if (event.type === 'SuspensionConfirmed') return { ...suspension, confirmed: true };
  if (event.type === 'SuspensionAppealed') {
    const { position, time, data } = event;
    return { ...suspension, appeal: { filed: { position, time }, rulingUntil: data.rulingUntil, opinions: [] } };
  }
  if (!appeal) return suspension;
  if (event.type === 'JudgesDrawn') return { ...suspension, appeal: { ...appeal, judges: event.data.judges } };
  if (event.type !== 'SuspensionJudged') return suspension;
  const { judge, finding } = event.data;
  return { ...suspension, appeal: { ...appeal, opinions: [...appeal.opinions, { judge, finding }] } };
}

const YEAR = 365 * 86_400_000;
/** A member can be suspended for at most 30 days in a year. Excluding them for longer takes a vote to expel them. */
const MAX_SUSPENSION_MS = 30 * 86_400_000;

/** How much more suspension the member can be given now, in ms. The limit is 30 days in any 365 days. */
export function remainingSuspensionAllowance({ suspended = [] }: SuspensionState, now: Instant): number {
  const from = msOf(now) - YEAR;
  return Math.max(
    0,
    suspended.reduce((left, { since, until }) => left - Math.max(0, until - Math.max(since, from)), MAX_SUSPENSION_MS),
  );
}
