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
  isImportTakingEffect,
  isInForce,
  isMember,
  registerRejections,
  MIN_OUTAGE,
  type Charter,
  type Fraction,
  type Membership,
  type Privacy,
  type Register,
  type Rules,
  councilFlagOf,
  councilMajorityOf,
  isForCouncil,
  rulesFor,
} from '#community';
import { enactmentDelaysFor } from '../counting/enactment-delays.ts';
import {
  rollCorrectionsOf,
  timeSinceRollOpened,
  whyCannotFixRoll,
  type Objections,
} from '../paper-votes/objections.ts';
import { earliestEnactment } from '../proposal-state/earliest-start.ts';
import { privacyNotAllowedRejection, privacyOf } from '../proposal-state/privacy.ts';
import { hasHumanTrustees } from '../voting/sealing.ts';
import { buildSealingSettings, checkNoTrustees, type Sealers } from '../privacy/trustees.ts';
import type { FrozenTerms, FrozenDelegation } from '../proposal-state/certificate.ts';
import { earlyCloseTermsFor } from '../voting/early-close.ts';
import { charterChangeSince, type Proposed } from '../proposal-state/charter-changes.ts';
import { checkResolutionEnding } from '../proposal-state/resolutions.ts';
import {
  decisionClassOf,
  decisionRuleFor,
  expiresBy,
  isElection,
  measureConcerns,
  wouldReplace,
  type Measure,
  type ProposedText,
} from '../proposal-state/measure.ts';
import { candidatesMayCall } from '../proposal-state/seats.ts';
import type { FreezeProposal } from './proposal.commands.ts';
import { outageLimitMs } from '../proposal-state/extensions.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { mayProposerFreeze, type ExistingProposal, type Proposal } from '../proposal-state/proposal.ts';
import { withProposalInPhase, proposalRejections } from '../proposal-state/rejections.ts';
import { checkRequirements, type RequiredProposals } from '../enactment/requirements.ts';
import {
  checkCouncilSize,
  councilRecordOf,
  curbsCouncil,
  whyCouncilCannotDecide,
  type CouncilSetting,
} from '../proposal-state/council.ts';

/**
 * How much longer than the charter's minimum the reading period and the voting period may each be. The limit stops
 * anyone from burying a proposal by freezing it for years.
 */
const LEEWAY = { days: 30 };

/** Normalises an RFC 3339 timestamp to the form that sorts chronologically. */
export const canonicalInstant = (instant: string): Instant => instantOf(msOf(instant));

export interface FreezeContext extends Pick<CouncilSetting, 'isExternal'> {
  readonly charter: Charter;
  readonly membership: Membership;
  /** The other proposals that must be enacted before this one. */
  readonly required?: RequiredProposals;
  /** The keys available for a sealed vote. */
  readonly sealers?: Sealers;
  /** The state of the member register. A proposal cannot be frozen while members are being imported from it. */
  readonly register?: Register;
  /** The objections to the roll. */
  readonly objections?: Objections;
  /** The representatives of the parties that the measure is about. */
  readonly representatives?: readonly string[];
  /** The stewards in office, if the text is for the council. */
  readonly councillors?: readonly string[];
}

/** When and how votes are cast. */
export type VotingTerms = Pick<
  FrozenTerms,
  | 'opensAt'
  | 'closesAt'
  | 'lateSwing'
  | 'earlyClose'
  | 'outage'
  | 'delegation'
  | 'canvass'
  | 'enteredBallots'
  | 'privacy'
  | 'sealing'
  | 'meeting'
  | 'room'
  | 'atTable'
  | 'aftermath'
> &
  Partial<Pick<FrozenTerms, 'rule'>>;

export interface TermsInput {
  readonly present: ExistingProposal;
  readonly rules: Rules;
  readonly privacy: Privacy;
  /** How far the person freezing the proposal may exceed the charter's reading and voting periods. */
  readonly leeway: Duration;
}

/**
 * The window just before the close in which a change of outcome extends the vote. If the outcome changes after `from`,
 * the vote stays open until `until`.
 */
export function lateSwingWindowOf({ n, d }: Fraction, opens: Instant, closes: Instant): FrozenTerms['lateSwing'] {
  const window = Math.floor(((msOf(closes) - msOf(opens)) * n) / d);
  return window === 0 ? undefined : { from: instantOf(msOf(closes) - window), until: instantOf(msOf(closes) + window) };
}

/** The delegation rules for a vote on this text; undefined if the charter does not allow delegation. */
function delegationTermsFor({ topic }: ProposedText, { delegation }: Rules): FrozenDelegation | undefined {
  if (!delegation?.allowed) return undefined;
  const { cap } = delegation;
  return { ...(topic === undefined ? {} : { topic }), ...(cap === undefined ? {} : { cap }) };
}

/** Who can read the ballots, and who can cast them for somebody else. */
export function ballotSettingsFor({ present, rules, privacy }: TermsInput) {
  const delegation = privacy === 'secret' ? undefined : delegationTermsFor(present.text, rules);
  return {
    ...(delegation ? { delegation } : {}),
    ...(rules.enteredBallots && privacy === 'open' ? { enteredBallots: true as const } : {}),
    ...(privacy === 'open' ? {} : { privacy }),
  };
}

/** The tie-breaking setting for counting ranked ballots. Only elections have one. */
export const rankingTermsFor = (measure: Measure): Pick<FrozenTerms, 'equalLinks'> =>
  isElection(measure) ? { equalLinks: 'less-opposed' } : {};

/**
 * How long an outage must last before the vote is extended. This is the charter's limit, or half the voting period if
 * that is shorter. Returns an empty object if the charter sets no limit, or if the vote is too short for an outage to
 * be detected.
 */
export function outageTermsFor({ outage }: Rules, opensAt: Instant, closesAt: Instant): Pick<FrozenTerms, 'outage'> {
  const open = msOf(closesAt) - msOf(opensAt);
  const limit = outageLimitMs(outage, open);
  if (!outage || limit === undefined || open <= MIN_OUTAGE) return {};
  return { outage: limit === msOfDuration(outage) ? outage : { seconds: limit / 1_000 } };
}

/**
 * Works out the terms of a vote by ballot, online or on paper. Returns a rejection if the dates or trustees are not
 * allowed.
 */
export function ballotTermsFor(
  command: FreezeProposal,
  asked: TermsInput,
  { sealers, now }: FreezeContext & Act,
): VotingTerms | Rejection {
  const { present, rules, privacy, leeway } = asked;
  const earliestOpening = after(now, rules.reading);
  const opensAt = command.opensAt === undefined ? earliestOpening : canonicalInstant(command.opensAt);
  if (opensAt < earliestOpening) return proposalRejections.ReadingTooShort({ earliest: earliestOpening, opensAt });
  const latestOpening = after(earliestOpening, leeway);
  if (opensAt > latestOpening) return proposalRejections.VotingTooFar({ latest: latestOpening, opensAt });
  const earliestClose = after(opensAt, rules.voting);
  const closesAt = command.closesAt === undefined ? earliestClose : canonicalInstant(command.closesAt);
  if (closesAt < earliestClose) return proposalRejections.VotingTooShort({ earliest: earliestClose, closesAt });
  const latestClosing = after(earliestClose, leeway);
  if (closesAt > latestClosing) return proposalRejections.VotingTooFar({ latest: latestClosing, closesAt });
  const sealing =
    privacy === 'sealed' ? buildSealingSettings(present, command, rules, sealers as Sealers) : checkNoTrustees(command);
  if (sealing instanceof Rejection) return sealing;
  const lateSwing = privacy === 'open' ? lateSwingWindowOf(rules.lateSwing, opensAt, closesAt) : undefined;
  return {
    opensAt,
    closesAt,
    ...(lateSwing ? { lateSwing } : {}),
    ...earlyCloseTermsFor(rules, opensAt, closesAt),
    ...outageTermsFor(rules, opensAt, closesAt),
    ...(rules.canvass && msOfDuration(rules.canvass) > 0 ? { canvass: rules.canvass } : {}),
    ...ballotSettingsFor(asked),
    ...(sealing ? { sealing } : {}),
  };
}

/** The latest time by which the result will be known. */
const latestResultTime = ({ closesAt, lateSwing, canvass = {}, sealing }: VotingTerms): Instant =>
  after(after(lateSwing?.until ?? closesAt, canvass), sealing && hasHumanTrustees(sealing) ? sealing.release : {});

/**
 * When a measure would be in force if an open vote were called now and passed, allowing for the charter's usual
 * periods.
 */
export function expectedEnactmentTime(text: Proposed, ofCharter: Rules, now: Instant): Instant {
  const rules = rulesFor(text, ofCharter);
  const opensAt = after(now, rules.reading);
  const closesAt = after(opensAt, rules.voting);
  const times = defined({ lateSwing: lateSwingWindowOf(rules.lateSwing, opensAt, closesAt), canvass: rules.canvass });
  return earliestEnactment(latestResultTime({ opensAt, closesAt, ...times }), enactmentDelaysFor(text.measure, rules));
}

type TermsFor = (asked: TermsInput) => VotingTerms | Rejection;

/**
 * Freezes a proposal, provided that its text is still the revision that the actor read. `termsFor` supplies the dates
 * and settings, which differ between a vote by ballot and a vote at a meeting.
 */
export function decideFreeze(
  read: { readonly textRevision: number },
  state: Proposal,
  context: FreezeContext & Act,
  termsFor: TermsFor,
): Decision<ProposalEvent> {
  const { charter, membership, representatives = [], actor, now } = context;
  return withProposalInPhase(state, 'deliberation', (present) => {
    const { text, textRevision } = present;
    const mayFreezeOwn = isMember(membership) && mayProposerFreeze(present, actor, now, charter);
    if (!mayFreezeOwn && !holdsRole(membership, 'steward')) return refuse(communityRejections.StewardRequired());
    const isOwnCase = measureConcerns(text.measure, actor, representatives);
    if (!isInForce(charter)) return refuse(communityRejections.CommunityNotInForce());
    if (!mayFreezeOwn && isOwnCase && !candidatesMayCall(text, charter.rules))
      return refuse(proposalRejections.OwnCase());
    if (read.textRevision !== textRevision) return refuse(proposalRejections.TextChanged({ textRevision }));
    // Only a steward with no stake in the proposal may choose longer periods than the charter's.
    const hasStake =
      isOwnCase || wouldReplace(text.measure, membership.roles) || curbsCouncil(text, councilRecordOf(charter));
    const leeway = holdsRole(membership, 'steward') && !hasStake ? LEEWAY : {};
    return fixTerms(present, context, termsFor, leeway);
  });
}

/** Checks that a text can go to a vote, whoever asks, and fixes that vote's terms. */
export function fixTerms(
  present: ExistingProposal,
  context: FreezeContext & Act,
  termsFor: TermsFor,
  leeway: Duration = {},
): Decision<ProposalEvent> {
  const { charter, required = {}, register = {}, objections = { made: [] }, councillors = [], now } = context;
  const { proposal: id, text, textRevision, writtenAgainst } = present;
  if (!isInForce(charter)) return refuse(communityRejections.CommunityNotInForce());
  if (isImportTakingEffect(register, now)) return refuse(registerRejections.RegisterBeingEntered());
  const record = councilRecordOf(charter);
  const beyond = whyCouncilCannotDecide(text, record, context) ?? checkCouncilSize(text, councillors);
  if (beyond) return refuse(beyond);
  const rules = rulesFor(text, charter.rules);
  const hasObjectionPeriod = msOfDuration(rules.objections ?? {}) > 0;
  const objected = hasObjectionPeriod ? whyCannotFixRoll(objections, now) : undefined;
  if (objected) return refuse(objected);
  const corrections = hasObjectionPeriod ? rollCorrectionsOf(objections) : undefined;
  // Members admitted since the roll was opened are left off it, because nobody could object to them.
  const excludesNewMembers =
    hasObjectionPeriod &&
    msOfDuration(timeSinceRollOpened(objections, now)) > msOfDuration(rules.membershipBeforeFreeze);
  const privacy = privacyOf(text, rules);
  if (!privacy) return refuse(privacyNotAllowedRejection(text, rules));
  const requirement = checkRequirements(text, required, now);
  if (requirement) return refuse(requirement);
  const moved = charterChangeSince(charter, text, writtenAgainst);
  if (moved) return refuse(proposalRejections.NeedsRebase({ ...moved, writtenAgainst }));
  const cannotEnd = checkResolutionEnding(text, charter);
  if (cannotEnd) return refuse(cannotEnd);
  const terms = termsFor({ present, rules, privacy, leeway });
  if (terms instanceof Rejection) return refuse(terms);
  const aftermath = terms.aftermath ?? enactmentDelaysFor(text.measure, rules);
  const enacted = earliestEnactment(latestResultTime(terms), aftermath);
  if (expiresBy(text.measure, enacted)) return refuse(proposalRejections.SunsetTooEarly({ earliest: enacted }));
  const corrected: readonly ProposalEvent[] = corrections
    ? [{ type: 'RollCorrected', data: { proposal: id, ...corrections } }]
    : [];
  const listed: readonly ProposalEvent[] = isForCouncil(text)
    ? [{ type: 'CouncilListed', data: { proposal: id, councillors } }]
    : [];
  return accept<ProposalEvent>(...corrected, ...listed, {
    type: 'ProposalFrozen',
    data: {
      proposal: id,
      textHash: contentHash(text),
      textRevision,
      charterRevision: charter.revision,
      decisionClass: decisionClassOf(text.measure),
      rule: isForCouncil(text) ? councilMajorityOf(councillors.length) : decisionRuleFor(text.measure, rules),
      ...councilFlagOf(text),
      membershipBeforeFreeze: excludesNewMembers ? timeSinceRollOpened(objections, now) : rules.membershipBeforeFreeze,
      ...terms,
      ...rankingTermsFor(text.measure),
      ...(aftermath ? { aftermath } : {}),
    },
  });
}
