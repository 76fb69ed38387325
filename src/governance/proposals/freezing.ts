// Freezes a proposal: checks who may call the vote, and fixes the vote's terms.
import {
  accept,
  after,
  contentHash,
  defined,
  instantOf,
  msOf,
  msOfDuration,
  refuse,
  Rejection,
  type Act,
  type Decision,
  type Duration,
  type Instant,
} from '#kernel';
import {
  communityRejections,
  holdsRole,
  isBeingEntered,
  isInForce,
  isMember,
  registerRejections,
  SHORTEST_OUTAGE,
  type Charter,
  type Fraction,
  type Membership,
  type Privacy,
  type Register,
  type Rules,
} from '#community';
import { aftermathFor, earliestEnactment } from '../enactment/contest.ts';
import { correctionsIn, lainOpen, objectionsBarring, type Objections } from '../polling/objections.ts';
import { notAllowed, privacyOf } from '../privacy/privacy.ts';
import { isForTrustees } from '../privacy/sealing.ts';
import { sealingFor, trusteesOf, type Sealers } from '../privacy/trustees.ts';
import type { Frozen, FrozenDelegation } from '../voting/certificate.ts';
import { earlyCloseIn } from '../voting/early-close.ts';
import {
  concerns,
  decisionClassOf,
  isElection,
  movedSince,
  ruleFor,
  type Measure,
  type ProposedText,
} from './measure.ts';
import type { FreezeProposal } from './proposal.commands.ts';
import type { ProposalEvent } from './proposal.events.ts';
import { isOnesToFreeze, type PresentProposal, type Proposal } from './proposal.ts';
import { inPhase, proposalRejections } from './rejections.ts';
import { faultInRequirements, type Required } from './requirements.ts';
import { endsBy } from './text-faults.ts';

/**
 * How far reading and voting may each exceed the charter's minimum. The limit stops anyone from burying a proposal by
 * freezing it for years.
 */
const LEEWAY = { days: 30 };

/** Normalises an RFC 3339 timestamp to the form that sorts chronologically. */
export const canonical = (instant: string): Instant => instantOf(msOf(instant));

export interface FreezeContext {
  readonly charter: Charter;
  readonly membership: Membership;
  /** The proposals that the text requires. */
  readonly required?: Required;
  /** The keys available for a sealed vote. */
  readonly sealers?: Sealers;
  /** Shows whether an import of members from a register is under way. */
  readonly register?: Register;
  /** The objections to the roll. */
  readonly objections?: Objections;
  /** The representatives of the parties that the measure is about. */
  readonly representatives?: readonly string[];
}

/** When and how votes are cast. */
export type VotingTerms = Pick<
  Frozen,
  | 'opensAt'
  | 'closesAt'
  | 'lateSwing'
  | 'earlyClose'
  | 'outage'
  | 'delegation'
  | 'canvass'
  | 'privacy'
  | 'sealing'
  | 'meeting'
>;

export interface TermsAsked {
  readonly present: PresentProposal;
  readonly rules: Rules;
  readonly privacy: Privacy;
  /** How far the person freezing the proposal may exceed the charter's reading and voting times. */
  readonly leeway: Duration;
}

/** The late-swing window. If the outcome changes after `from`, the vote is extended to `until`. */
export function lateSwingOf({ n, d }: Fraction, opens: Instant, closes: Instant): Frozen['lateSwing'] {
  const window = Math.floor(((msOf(closes) - msOf(opens)) * n) / d);
  return window === 0 ? undefined : { from: instantOf(msOf(closes) - window), until: instantOf(msOf(closes) + window) };
}

/** The delegation rules for a vote on this text; undefined if the charter does not allow delegation. */
function delegationFor({ topic }: ProposedText, { delegation }: Rules): FrozenDelegation | undefined {
  if (!delegation?.allowed) return undefined;
  const { cap } = delegation;
  return { ...(topic === undefined ? {} : { topic }), ...(cap === undefined ? {} : { cap }) };
}

/** The tie-breaking setting for counting ranked ballots. Only elections have one. */
export const rankingIn = (measure: Measure): Pick<Frozen, 'equalLinks'> =>
  isElection(measure) ? { equalLinks: 'less-opposed' } : {};

/**
 * How long an outage must be to extend the vote: the charter's limit, or half the vote if that is shorter. Empty if the
 * charter sets no limit, or the vote is too short for an outage to be detected.
 */
export function outageIn({ outage }: Rules, opensAt: Instant, closesAt: Instant): Pick<Frozen, 'outage'> {
  const ruled = msOfDuration(outage ?? {});
  const open = msOf(closesAt) - msOf(opensAt);
  if (!outage || ruled === 0 || open <= SHORTEST_OUTAGE) return {};
  const half = Math.max(SHORTEST_OUTAGE, Math.floor(open / 2_000) * 1_000);
  return { outage: ruled <= half ? outage : { seconds: half / 1_000 } };
}

/**
 * Works out the terms of a vote by ballot, online or on paper. Returns a rejection if the dates or trustees are not
 * allowed.
 */
export function ballotTerms(
  command: FreezeProposal,
  { present, rules, privacy, leeway }: TermsAsked,
  { sealers, now }: FreezeContext & Act,
): VotingTerms | Rejection {
  const readable = after(now, rules.reading);
  const opensAt = command.opensAt === undefined ? readable : canonical(command.opensAt);
  if (opensAt < readable) return proposalRejections.ReadingTooShort({ earliest: readable, opensAt });
  const latest = after(readable, leeway);
  if (opensAt > latest) return proposalRejections.VotingTooFar({ latest, opensAt });
  const shortest = after(opensAt, rules.voting);
  const closesAt = command.closesAt === undefined ? shortest : canonical(command.closesAt);
  if (closesAt < shortest) return proposalRejections.VotingTooShort({ earliest: shortest, closesAt });
  const longest = after(shortest, leeway);
  if (closesAt > longest) return proposalRejections.VotingTooFar({ latest: longest, closesAt });
  const sealing = privacy === 'sealed' ? sealingFor(present, command, rules, sealers as Sealers) : trusteesOf(command);
  if (sealing instanceof Rejection) return sealing;
  const lateSwing = privacy === 'open' ? lateSwingOf(rules.lateSwing, opensAt, closesAt) : undefined;
  const delegation = privacy === 'secret' ? undefined : delegationFor(present.text, rules);
  return {
    opensAt,
    closesAt,
    ...(lateSwing ? { lateSwing } : {}),
    ...earlyCloseIn(rules, opensAt, closesAt),
    ...outageIn(rules, opensAt, closesAt),
    ...(delegation ? { delegation } : {}),
    ...(rules.canvass && msOfDuration(rules.canvass) > 0 ? { canvass: rules.canvass } : {}),
    ...(privacy === 'open' ? {} : { privacy }),
    ...(sealing ? { sealing } : {}),
  };
}

/** The latest time by which the result will be known. */
const countedBy = ({ closesAt, lateSwing, canvass = {}, sealing }: VotingTerms): Instant =>
  after(after(lateSwing?.until ?? closesAt, canvass), sealing && isForTrustees(sealing) ? sealing.release : {});

/**
 * When a measure would be in force if an open vote were called now and passed, allowing for the charter's usual
 * periods.
 */
export function inForceBy(measure: Measure, rules: Rules, now: Instant): Instant {
  const opensAt = after(now, rules.reading);
  const closesAt = after(opensAt, rules.voting);
  const times = defined({ lateSwing: lateSwingOf(rules.lateSwing, opensAt, closesAt), canvass: rules.canvass });
  return earliestEnactment(countedBy({ opensAt, closesAt, ...times }), aftermathFor(measure, rules));
}

/** Freezes the revision that the actor read. `termsFor` supplies the terms for the method of voting. */
export function freeze(
  read: { readonly textRevision: number },
  state: Proposal,
  context: FreezeContext & Act,
  termsFor: (asked: TermsAsked) => VotingTerms | Rejection,
): Decision<ProposalEvent> {
  const { charter, membership, required = {}, register = {}, representatives = [], actor, now } = context;
  const { objections = { made: [] } } = context;
  return inPhase(state, 'deliberation', (present) => {
    const { proposal: id, text, textRevision, writtenAgainst } = present;
    const isOnes = isMember(membership) && isOnesToFreeze(present, actor, now);
    if (!isOnes && !holdsRole(membership, 'steward')) return refuse(communityRejections.StewardRequired());
    const isOwnCase = concerns(text.measure, actor, representatives);
    if (!isOnes && isOwnCase) return refuse(proposalRejections.OwnCase());
    if (read.textRevision !== textRevision) return refuse(proposalRejections.TextChanged({ textRevision }));
    if (!isInForce(charter)) return refuse(communityRejections.CommunityNotInForce());
    if (isBeingEntered(register, now)) return refuse(registerRejections.RegisterBeingEntered());
    const { rules, revision } = charter;
    const isObjectedTo = msOfDuration(rules.objections ?? {}) > 0;
    const objected = isObjectedTo ? objectionsBarring(objections, now) : undefined;
    if (objected) return refuse(objected);
    const corrections = isObjectedTo ? correctionsIn(objections) : undefined;
    // Members admitted since the roll was opened are left off it, because nobody could object to them.
    const waits = isObjectedTo && msOfDuration(lainOpen(objections, now)) > msOfDuration(rules.membershipBeforeFreeze);
    const privacy = privacyOf(text, rules);
    if (!privacy) return refuse(notAllowed(text, rules));
    const requirement = faultInRequirements(text, required, now);
    if (requirement) return refuse(requirement);
    const moved = movedSince(charter, text.measure, writtenAgainst);
    if (moved) return refuse(proposalRejections.NeedsRebase({ ...moved, writtenAgainst }));
    // Only an impartial steward may go beyond the charter's times.
    const leeway = holdsRole(membership, 'steward') && !isOwnCase ? LEEWAY : {};
    const terms = termsFor({ present, rules, privacy, leeway });
    if (terms instanceof Rejection) return refuse(terms);
    const aftermath = aftermathFor(text.measure, rules);
    const enacted = earliestEnactment(countedBy(terms), aftermath);
    if (endsBy(text.measure, enacted)) return refuse(proposalRejections.SunsetTooEarly({ earliest: enacted }));
    const corrected: readonly ProposalEvent[] = corrections
      ? [{ type: 'RollCorrected', data: { proposal: id, ...corrections } }]
      : [];
    return accept<ProposalEvent>(...corrected, {
      type: 'ProposalFrozen',
      data: {
        proposal: id,
        textHash: contentHash(text),
        textRevision,
        charterRevision: revision,
        decisionClass: decisionClassOf(text.measure),
        rule: ruleFor(text.measure, rules),
        membershipBeforeFreeze: waits ? lainOpen(objections, now) : rules.membershipBeforeFreeze,
        ...terms,
        ...rankingIn(text.measure),
        ...(aftermath ? { aftermath } : {}),
      },
    });
  });
}
