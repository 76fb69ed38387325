// The charter's rules on ballot privacy: who can read a ballot, and when.
import { msOfDuration, type Duration } from '#kernel';
import type { Fraction } from './decision-rule.ts';

/**
 * - open: ballots are named and can be read at once
 * - sealed: ballots are named, but nobody can read them until the vote closes
 * - secret: it is known who voted but never how, even after certification
 */
export const PRIVACIES = ['open', 'sealed', 'secret'] as const;
export type Privacy = (typeof PRIVACIES)[number];

export interface PrivacyRule {
  /** The default, for proposals that do not ask for another level. */
  readonly usual: Privacy;
  /** The default and minimum level for votes that grant or remove a person's role. */
  readonly persons: Privacy;
  /** The levels that a proposal may ask for. */
  readonly allowed: readonly Privacy[];
  /** The number of trustees needed to open sealed ballots. With 0, the service opens them itself. */
  readonly trustees: number;
  /** How long the trustees have to open the ballots. */
  readonly release: Duration;
}

/** The most trustee keys that a vote can be sealed for. Each key makes every ballot longer. */
export const MAX_TRUSTEES = 15;
/**
 * The most trustees that a charter can require for opening ballots. It is one less than the maximum number of trustees,
 * so that one can be missing.
 */
export const MAX_REQUIRED_TRUSTEES = MAX_TRUSTEES - 1;
const LEAST_RELEASE = 3_600_000;
const MAX_RELEASE = 90 * 86_400_000;

/** The default: votes on people are secret (Robert's Rules of Order, § 45), and all others are open. */
export const USUAL_PRIVACY: PrivacyRule = {
  usual: 'open',
  persons: 'secret',
  allowed: PRIVACIES,
  trustees: 0,
  release: { days: 7 },
};

interface PrivacyRelatedRules {
  readonly privacy?: PrivacyRule;
  readonly lateSwing: Fraction;
  readonly delegation?: { readonly allowed: boolean };
}

/**
 * Returns an error message if the privacy rules are invalid or clash with other rules. For example, votes that are
 * secret by default cannot be extended after a late swing, because the extension would reveal something about the
 * ballots.
 */
export function findPrivacyRuleFault({
  privacy: { usual, trustees, release } = USUAL_PRIVACY,
  lateSwing,
  delegation,
}: PrivacyRelatedRules): string | undefined {
  if (!Number.isSafeInteger(trustees) || trustees < 0 || trustees === 1 || trustees > MAX_REQUIRED_TRUSTEES)
    return `sealed ballots are opened by 2 to ${MAX_REQUIRED_TRUSTEES} trustees together, or, with 0, by the service`;
  const ms = msOfDuration(release);
  if (!(ms >= LEAST_RELEASE && ms <= MAX_RELEASE)) return 'trustees have between an hour and 90 days to open ballots';
  if (usual !== 'open' && lateSwing.n > 0)
    return `votes that are ${usual} as a rule are never extended for a late swing, as that would tell how they stand: lateSwing must be 0`;
  if (usual === 'secret' && delegation?.allowed)
    return 'votes that are secret as a rule cannot be delegated: what a delegate carries would tell of the ballots';
  return undefined;
}
