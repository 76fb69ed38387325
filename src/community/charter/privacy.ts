// Privacy of votes, as the charter rules on it: who can read what a ballot says, and when.
import { msOfDuration, type Duration } from '#kernel';
import type { Fraction } from './decision-rule.ts';

/** open: named, and readable at once · sealed: named, and unreadable to everybody until the close · secret: who voted is known, what a ballot says is not, before or after the certificate. */
export const PRIVACIES = ['open', 'sealed', 'secret'] as const;
export type Privacy = (typeof PRIVACIES)[number];

export interface PrivacyRule {
  /** Of votes whose proposals ask for nothing else. */
  readonly usual: Privacy;
  /** The same, of votes on persons: who is given a role, or loses it. None of them is less private. */
  readonly persons: Privacy;
  /** What proposals may ask for. */
  readonly allowed: readonly Privacy[];
  /** So many trustees at the least open sealed ballots together; 0: the service may do it alone. */
  readonly trustees: number;
  /** How long trustees have for that. */
  readonly release: Duration;
}

/** So many keys can a vote be sealed for: every one of them adds to the length of each ballot. */
export const MOST_TRUSTEES = 15;
/** So many of them can it take: any one can be spared. */
export const MOST_OPENING = MOST_TRUSTEES - 1;
const [LEAST_RELEASE, MOST_RELEASE] = [3_600_000, 90 * 86_400_000];

/** What holds where the charter says nothing: persons are voted on by secret ballot (Robert's Rules of Order, § 45), the rest in the open. */
export const USUAL_PRIVACY: PrivacyRule = {
  usual: 'open',
  persons: 'secret',
  allowed: PRIVACIES,
  trustees: 0,
  release: { days: 7 },
};

interface Combined {
  readonly privacy?: PrivacyRule;
  readonly lateSwing: Fraction;
  readonly delegation?: { readonly allowed: boolean };
}

/** What cannot go together, as a sentence: whoever learns before the certificate how a vote stands learns what ballots say. */
export function faultOfPrivacy({
  privacy: { usual, trustees, release } = USUAL_PRIVACY,
  lateSwing,
  delegation,
}: Combined): string | undefined {
  if (!Number.isSafeInteger(trustees) || trustees < 0 || trustees === 1 || trustees > MOST_OPENING)
    return `sealed ballots are opened by 2 to ${MOST_OPENING} trustees together, or, with 0, by the service`;
  const ms = msOfDuration(release);
  if (!(ms >= LEAST_RELEASE && ms <= MOST_RELEASE)) return 'trustees have between an hour and 90 days to open ballots';
  if (usual !== 'open' && lateSwing.n > 0)
    return `votes that are ${usual} as a rule are never extended for a late swing, as that would tell how they stand: lateSwing must be 0`;
  if (usual === 'secret' && delegation?.allowed)
    return 'votes that are secret as a rule cannot be delegated: what a delegate carries would tell of the ballots';
  return undefined;
}
