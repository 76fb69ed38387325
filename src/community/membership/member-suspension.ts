// What happens to a membership besides roles: an application is refused, a member is suspended for a time, appeals, is restored, leaves, or is
// expelled. A suspension is as it is here; the membership knows it as a part of itself.
import { describeEvents, msOf, type Event, type Instant, type Recorded, type Role } from '#kernel';
import type { Sealed } from '#runtime';
import type { PersonId } from '../people/person.ts';

/** What somebody has done, never what somebody thinks, proposes or votes. */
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

/** overturned: by its judges · no-ruling: they did not rule in time · no-judge: nobody impartial could be drawn · lifted: by who decided it. */
export type Reinstating = 'term-over' | 'overturned' | 'no-ruling' | 'no-judge' | 'lifted';

export const WAYS_GONE = ['died', 'moved-away'] as const;
export type Gone = (typeof WAYS_GONE)[number];

type OfPerson = { readonly person: PersonId };
/** The roles that rest, come back, or end. */
type WithRoles = OfPerson & { readonly roles: readonly Role[] };

export type StandingEvent =
  | Event<'ApplicationRefused', OfPerson & { readonly by: PersonId; readonly reasons: Sealed }>
  /** The application is open again, for another steward. */
  | Event<'RefusalAppealed', OfPerson & { readonly statement: Sealed }>
  /** By one steward; another one confirms it until `lapsesAt`, or nothing comes of it. */
  | Event<
      'SuspensionMoved',
      OfPerson & {
        readonly by: PersonId;
        readonly ground: Misconduct;
        readonly reasons: Sealed;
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
  | Event<'SuspensionAppealed', OfPerson & { readonly statement: Sealed; readonly rulingUntil: Instant }>
  /** `seed` and `candidates` let anybody draw them once more. */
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
      OfPerson & { readonly judge: PersonId; readonly finding: AppealFinding; readonly reasons: Sealed }
    >
  /** From here on the person is on no new roll. */
  | Event<'SuspensionConfirmed', OfPerson & { readonly because: 'no-appeal' | 'upheld' }>
  | Event<'MemberReinstated', WithRoles & { readonly because: Reinstating }>
  /** Two stewards say that somebody is gone, who cannot say so or does not; until `effectiveAt` it can be stopped. */
  | Event<'StrikingMoved', OfPerson & { readonly by: PersonId; readonly because: Gone }>
  | Event<
      'StrikingConfirmed',
      OfPerson & { readonly by: PersonId; readonly because: Gone; readonly effectiveAt: Instant }
    >
  | Event<'StrikingStopped', OfPerson & { readonly by: PersonId }>
  /** `because`: not by the own act. */
  | Event<'MemberLeft', WithRoles & { readonly because?: Gone }>
  | Event<'MemberExpelled', WithRoles & { readonly proposal: string }>;

const known = ({ person }: OfPerson) => ['community', { person }] as const;
const inConfidence = ({ person }: OfPerson) => [{ role: 'steward' }, { role: 'guardian' }, { person }];

export const standingEvents = describeEvents<StandingEvent>({
  ApplicationRefused: { wire: 'community.application-refused.v1', visibility: known },
  RefusalAppealed: { wire: 'community.refusal-appealed.v1', visibility: known },
  SuspensionMoved: { wire: 'community.suspension-moved.v1', visibility: inConfidence },
  MemberSuspended: { wire: 'community.member-suspended.v1', visibility: known },
  SuspensionAppealed: { wire: 'community.suspension-appealed.v1', visibility: known },
  JudgesDrawn: { wire: 'community.judges-drawn.v1', visibility: known },
  SuspensionJudged: { wire: 'community.suspension-judged.v1', visibility: known },
  SuspensionConfirmed: { wire: 'community.suspension-confirmed.v1', visibility: known },
  MemberReinstated: { wire: 'community.member-reinstated.v1', visibility: known },
  StrikingMoved: { wire: 'community.striking-moved.v1', visibility: known },
  StrikingConfirmed: { wire: 'community.striking-confirmed.v1', visibility: known },
  StrikingStopped: { wire: 'community.striking-stopped.v1', visibility: known },
  MemberLeft: { wire: 'community.member-left.v1', visibility: known },
  MemberExpelled: { wire: 'community.member-expelled.v1', visibility: known },
});

/** A suspension that one steward has moved. */
export interface Motion {
  /** Position at which it was. */
  readonly motion: number;
  readonly by: PersonId;
  readonly ground: Misconduct;
  readonly until: Instant;
  readonly lapsesAt: Instant;
}

export interface Appeal {
  /** Where and when it was filed: what the lot rests on. */
  readonly filed: { readonly position: number; readonly time: number };
  readonly rulingUntil: Instant;
  readonly judges?: readonly PersonId[];
  readonly opinions: readonly { readonly judge: PersonId; readonly finding: AppealFinding }[];
}

export interface MemberSuspension {
  readonly by: readonly PersonId[];
  /** Log time, ms. */
  readonly since: number;
  readonly until: Instant;
  readonly appealUntil: Instant;
  readonly appeal?: Appeal;
  /** Not appealed in time, or upheld. */
  readonly confirmed?: true;
}

/** Times in ms. */
export interface TimeSuspended {
  readonly since: number;
  readonly until: number;
}

/** What the membership keeps of suspensions. */
export interface SuspensionState {
  /** One of each steward's, the last one. */
  readonly motions?: readonly Motion[];
  readonly suspension?: MemberSuspension;
  /** Those that are over. */
  readonly suspended?: readonly TimeSuspended[];
  /** When the one would have ended that the membership has ended before. */
  readonly outlasting?: Instant;
}

/** The part after an event of the membership. */
export function suspensionAfter(state: SuspensionState, event: Recorded<StandingEvent>): SuspensionState {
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
      return suspension ? { ...state, suspension: proceedingAfter(suspension, event) } : state;
  }
}

function proceedingAfter(suspension: MemberSuspension, event: Recorded<StandingEvent>): MemberSuspension {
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
/** Longer than a month within a year is a matter for all: an expulsion. */
const MOST = 30 * 86_400_000;

/** How long somebody can still be suspended from an instant on, ms: 30 days within any 365. */
export function suspensionLeft({ suspended = [] }: SuspensionState, now: Instant): number {
  const from = msOf(now) - YEAR;
  return Math.max(
    0,
    suspended.reduce((left, { since, until }) => left - Math.max(0, until - Math.max(since, from)), MOST),
  );
}
