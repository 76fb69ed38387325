// Checks a proposal's text against the charter and whatever else it names.
import { Rejection, type Act, type Instant, after } from '#kernel';
import {
  applyRulesChange,
  communityRejections,
  findRulesFault,
  findHoldToRepeat,
  findProtocolInForce,
  isBarrierLiftable,
  isCharterText,
  membership as standing,
  minimumHoldersOf,
  party,
  areRulesEquivalent,
  suspensionOf,
  type CharterInForce,
  type Candidate,
  type Party,
} from '#community';
import { delegationRejections } from '../delegation/delegation.ts';
import { regenerateTitles } from '../proposal-state/generated-titles.ts';
import { checkCandidate, checkOrderOnParty, checkOrderOnPerson } from '../enactment/orders.ts';
import {
  sharedTermOf,
  expiresBy,
  isElection,
  singleMeasuresOf,
  type ChooseOne,
  type Option,
  type ProposedText,
  type SingleMeasure,
  MAX_LEAD_TO_TERM,
  type Measure,
  firstDayOf,
  resolutionsEndedBy,
} from '../proposal-state/measure.ts';
import type { ExistingProposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { checkResolutionEnding } from '../proposal-state/resolutions.ts';
import { checkRequirements, type RequiredProposals } from '../enactment/requirements.ts';
import { privacyNotAllowedRejection, privacyOf } from '../proposal-state/privacy.ts';
import { emergencyRejections } from '../enactment/emergency-limits.ts';
import {
  BEYOND_THE_COUNCIL,
  councilRecordOf,
  whyCouncilCannotDecide,
  type CouncilSetting,
  checkMandates,
} from '../proposal-state/council.ts';
import { findVotesWon, type WonTerm } from '../protocol-status/won-terms.queries.ts';

/** The state of everything that a text refers to. */
export interface TextReferences extends Pick<CouncilSetting, 'isExternal'> {
  /** The PartyIds in the text that are not registered. */
  readonly unregistered: readonly string[];
  /** The material codes in the text that are not in the catalogue. */
  readonly uncatalogued: readonly string[];
  /** The number of parties and materials named. Set only if there are too many to look up. */
  readonly tooManyNamed?: number;
  /** The text's direct and indirect requirements, if any. */
  readonly required?: RequiredProposals;
  /** The terms that are won but have not begun. Set only if the text recalls somebody. */
  readonly wonTerms?: readonly WonTerm[];
  /** The people and parties that the measure is about. */
  readonly concerned: {
    readonly persons: Readonly<Record<string, Candidate>>;
    readonly parties: Readonly<Record<string, Party>>;
  };
}

type TextCheckContext = TextReferences & Pick<Act, 'now'>;

/**
 * The most parties and materials that a text can name. Each needs a lookup that blocks other commands. A clause that
 * covers more should use `all`.
 */
export const MAX_REFERENCES = 1_000;

/** The names of the rejections that `checkProposedText` can return. */
export const TEXT_REJECTIONS = [
  'TooManyNamed',
  'NoSuchTopic',
  'CannotBeRequired',
  'RequiredInACircle',
  'PrivacyNotAllowed',
  'OptionTwice',
  'OptionNameTwice',
  'SeatsNeedOneRole',
  'TooFewCandidates',
  'FirstDayTooFar',
  'FirstDaysDiffer',
  'TermEndsBeforeStart',
  'MandateOfCouncil',
  'TooFewSeats',
  'ClauseIdTwice',
  'SunsetTooEarly',
  'NotInTheCatalogue',
  'PartyNotRegistered',
  'ProtocolNotInForce',
  'BarrierNotRaised',
  'ResolutionNotInForce',
  'OnlyEndsResolution',
  'NothingToRatify',
  'ClauseNotSuspended',
  'NoHolds',
  'NoSuchHold',
  'InvalidRules',
  'RulesUnchanged',
  'CharterTextUnchanged',
  'CharterTextOutdated',
  'NotAMember',
  'RoleHeldAlready',
  'RoleNotHeld',
  'AuditNeedsLastDay',
  'AlliedAlready',
  ...BEYOND_THE_COUNCIL,
] as const;

/**
 * Why a text, or any of its options, could not be enacted under the current charter; undefined if it could.
 * @param earlier the proposal whose text it is to replace
 */
export function checkProposedText(
  text: ProposedText,
  charter: CharterInForce,
  context: TextCheckContext,
  earlier?: Pick<ExistingProposal, 'proposal' | 'text'>,
): Rejection | undefined {
  const { measure, topic } = text;
  const { topics = [] } = charter.rules.delegation ?? {};
  if (context.tooManyNamed !== undefined)
    return proposalRejections.TooManyNamed({ named: context.tooManyNamed, most: MAX_REFERENCES });
  if (topic !== undefined && !topics.includes(topic)) return delegationRejections.NoSuchTopic({ topic, topics });
  if (!privacyOf(text, charter.rules)) return privacyNotAllowedRejection(text, charter.rules);
  const unsound = isElection(measure) ? (checkOptionsDiffer(measure) ?? checkSeats(measure, charter)) : undefined;
  if (unsound) return unsound;
  const requirement = checkRequirements(text, context.required ?? {}, context.now, earlier?.proposal);
  if (requirement) return requirement;
  const misdated = checkFirstDay(measure, context.now);
  if (misdated) return misdated;
  const isForRole = sharedTermOf(measure) !== undefined;
  for (const way of singleMeasuresOf(measure)) {
    const fault =
      isForRole && way.kind === 'grant-role'
        ? checkCandidate(way, context.concerned.persons[way.person] ?? standing.initial, context.now)
        : checkSingleMeasure(way, charter, context);
    if (fault) return fault;
  }
  const record = councilRecordOf(charter);
  const alreadyNamed = earlier ? resolutionsEndedBy(earlier.text.measure) : [];
  const isNewlyNamed = resolutionsEndedBy(measure).some((id) => !alreadyNamed.includes(id));
  return (
    checkResolutionEnding(text, charter, { isNewlyNamed }) ??
    checkMandates(text, record, context.now) ??
    whyCouncilCannotDecide(text, record, context)
  );
}

function checkFirstDay(measure: Measure, now: Instant): Rejection | undefined {
  if (!singleMeasuresOf(measure).some((way) => 'from' in way)) return undefined;
  const from = firstDayOf(measure);
  if (from === undefined) return proposalRejections.FirstDaysDiffer();
  const latest = after(now, MAX_LEAD_TO_TERM);
  if (from > latest) return proposalRejections.FirstDayTooFar({ from, latest });
  return expiresBy(measure, from) ? proposalRejections.TermEndsBeforeStart({ from }) : undefined;
}

/**
 * An option's name, without case, spaces, invisible characters or differences of Unicode form. A generated title is
 * shown with its candidate's name, so the candidate's id stands in for that.
 */
const comparableNameOf = (option: Option): string =>
  regenerateTitles(option, (person) => person, 'en')
    .title.normalize('NFKC')
    .toLowerCase()
    .replace(/[\s\p{Default_Ignorable_Code_Point}]/gu, '');

function checkOptionsDiffer({ options }: ChooseOne): Rejection | undefined {
  if (new Set(options.map(({ option }) => option)).size < options.length) return proposalRejections.OptionTwice();
  const alike = [...Map.groupBy(options, comparableNameOf).values()].find(({ length }) => length > 1);
  return alike && proposalRejections.OptionNameTwice({ options: alike.map(({ option }) => option) });
}

function checkSeats(election: ChooseOne, { rules }: CharterInForce): Rejection | undefined {
  const { options, seats = 1, replacesHolders } = election;
  if (seats === 1 && !replacesHolders) return undefined;
  const role = sharedTermOf(election)?.role;
  if (!role) return proposalRejections.SeatsNeedOneRole();
  if (seats > options.length) return proposalRejections.TooFewCandidates({ seats, candidates: options.length });
  const minimum = minimumHoldersOf(rules, role);
  return replacesHolders && seats < minimum ? proposalRejections.TooFewSeats({ seats, minimum }) : undefined;
}

function checkSingleMeasure(
  measure: SingleMeasure,
  charter: CharterInForce,
  context: TextCheckContext,
): Rejection | undefined {
  const { concerned, now } = context;
  switch (measure.kind) {
    case 'adopt-protocol':
      return checkClauseIds(measure) ?? checkSunset(measure, now) ?? checkReferences(context);
    case 'raise-barrier':
      return checkSunset(measure, now) ?? checkReferences(context);
    case 'lift-barrier':
      return checkLifting(measure, charter, now);
    case 'repeal-protocol':
      return checkRepeal(measure, charter);
    case 'change-rules':
      return checkRulesChange(measure, charter);
    case 'change-charter-text':
      return checkCharterText(measure, charter);
    case 'rename-community':
      return measure.name === charter.name ? communityRejections.NameUnchanged() : undefined;
    case 'grant-role':
    case 'recall-role':
    case 'expel-member': {
      const wonIn = measure.kind === 'recall-role' ? findVotesWon(context.wonTerms ?? [], measure) : [];
      return checkOrderOnPerson(measure, concerned.persons[measure.person] ?? standing.initial, now, wonIn);
    }
    case 'ally-party':
    case 'expel-party':
      return checkOrderOnParty(measure, concerned.parties[measure.party] ?? party.initial);
    case 'mandate-rally':
      return checkSunset(measure, now);
    case 'ratify-suspension':
      return checkSunset(measure, now) ?? checkSuspended(measure, charter, now);
    case 'ratify-emergency':
      return checkRatifiable(measure, charter);
    case 'repeat-hold':
      return checkRepeatable(measure, charter);
    case 'resolution':
    case 'register-party':
      return undefined;
  }
}

type MeasureOf<Kind> = Extract<SingleMeasure, { readonly kind: Kind }>;
type Expiring = MeasureOf<'adopt-protocol' | 'raise-barrier' | 'mandate-rally' | 'ratify-suspension'>;

const checkClauseIds = ({ clauses }: MeasureOf<'adopt-protocol'>) =>
  new Set(clauses.map(({ id }) => id)).size < clauses.length ? proposalRejections.ClauseIdTwice() : undefined;

const checkSunset = (measure: Expiring, now: Instant) =>
  expiresBy(measure, now) ? proposalRejections.SunsetTooEarly({ until: measure.until, earliest: now }) : undefined;

function checkReferences({ uncatalogued, unregistered }: TextReferences) {
  if (uncatalogued.length > 0) return communityRejections.NotInTheCatalogue({ materials: uncatalogued });
  return unregistered.length > 0 ? communityRejections.PartyNotRegistered({ parties: unregistered }) : undefined;
}

const checkLifting = ({ barrier }: MeasureOf<'lift-barrier'>, charter: CharterInForce, now: Instant) =>
  isBarrierLiftable(charter, barrier, now) ? undefined : proposalRejections.BarrierNotRaised({ barrier });

const checkRepeal = ({ protocol }: MeasureOf<'repeal-protocol'>, charter: CharterInForce) =>
  findProtocolInForce(charter, protocol) ? undefined : proposalRejections.ProtocolNotInForce({ protocol });

function checkRulesChange(measure: MeasureOf<'change-rules'>, charter: CharterInForce) {
  const rules = applyRulesChange(charter.rules, measure.rules);
  const fault = findRulesFault(rules, charter.rules);
  if (fault !== undefined) return communityRejections.InvalidRules({ fault });
  return areRulesEquivalent(rules, charter.rules) ? proposalRejections.RulesUnchanged() : undefined;
}

function checkCharterText({ replaces, text }: MeasureOf<'change-charter-text'>, charter: CharterInForce) {
  if (!isCharterText(charter, replaces)) return proposalRejections.CharterTextOutdated();
  return isCharterText(charter, text) ? proposalRejections.CharterTextUnchanged() : undefined;
}

function checkSuspended(measure: MeasureOf<'ratify-suspension'>, charter: CharterInForce, now: Instant) {
  const { protocol, clause } = measure;
  return suspensionOf(charter, measure, now) ? undefined : proposalRejections.ClauseNotSuspended({ protocol, clause });
}

const checkRatifiable = ({ decision }: MeasureOf<'ratify-emergency'>, { emergencies }: CharterInForce) =>
  emergencies.some(({ proposal }) => proposal === decision) ? undefined : emergencyRejections.NothingToRatify();

function checkRepeatable(measure: MeasureOf<'repeat-hold'>, charter: CharterInForce) {
  const hold = findHoldToRepeat(charter, measure.hold);
  return hold instanceof Rejection ? hold : undefined;
}
