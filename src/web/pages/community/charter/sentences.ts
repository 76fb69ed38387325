// Describes each of the charter's rules in a sentence or two.
import {
  USUAL_ADMISSION,
  minimumHoldersOf,
  NOTHING_PUBLIC,
  OFFICES,
  recoveryWaitOf,
  requiredSponsors,
  USUAL_LARGE_DIFFERENCE,
  USUAL_PRIVACY,
  decisionsArePublic,
  type DecisionRule,
  type Fraction,
  type Rules,
  hasCouncil,
} from '#community';
import { closeResultContestPeriodOf } from '#governance';
import { msOfDuration, type Duration } from '#kernel';
import { formatDuration, humaniseCode, formatPercentOrFraction } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';

/**
 * Formatters for the values in rules. `time` and `share` return undefined for zero, so that the caller can say that the
 * rule is off.
 */
function ruleFormatters(visit: Visit) {
  const { charter } = visit.words;
  const formatNonZeroDuration = (of: Duration = {}) => (msOfDuration(of) === 0 ? undefined : formatDuration(visit, of));
  const formatNonZeroFraction = (of?: Fraction) => (of?.n ? formatPercentOrFraction(visit, of) : undefined);
  const describeDecisionRule = ({ quorum, threshold, turnout, floor }: DecisionRule): string => {
    const isStrict = threshold.strict || threshold.tie === 'status-quo';
    const majority = charter[isStrict ? 'moreThan' : 'atLeast']({ share: formatPercentOrFraction(visit, threshold) });
    return charter.needs({
      majority,
      quorum: formatNonZeroFraction(quorum),
      turnout: formatNonZeroFraction(turnout),
      floor: formatNonZeroFraction(floor),
    });
  };
  return {
    ...charter.says,
    time: formatNonZeroDuration,
    share: formatNonZeroFraction,
    needs: describeDecisionRule,
    span: (of: Duration) => formatDuration(visit, of),
  };
}

/** One sentence for each kind of decision that has to wait. */
function describeWaits<Kind extends string>(
  texts: Record<NoInfer<Kind>, (values: { time: string }) => string> & { readonly none: string },
  waits: Record<Kind, string | undefined>,
): string {
  const kinds = Object.keys(waits) as Kind[];
  return kinds.flatMap((kind) => (waits[kind] ? texts[kind]({ time: waits[kind] }) : [])).join(' ') || texts.none;
}

type RuleDescriber = (rules: Rules, says: ReturnType<typeof ruleFormatters>, visit: Visit) => string;

const RULE_DESCRIBERS: Readonly<Record<keyof Rules, RuleDescriber>> = {
  sponsors: (rules, says) => says.sponsors({ count: requiredSponsors(rules) }),
  reading: ({ reading }, says) => says.reading({ time: says.time(reading) }),
  voting: ({ voting }, says) => says.voting({ time: says.span(voting) }),
  decision: ({ decision }, says) =>
    says.decision({ ordinary: says.needs(decision.ordinary), charter: says.needs(decision.charter) }),
  council: ({ council }, says, { words, say }) =>
    council?.decides.length
      ? says.council({
          matters: say.list(council.decides.map((matter) => words.charter.matters[matter])),
          reading: says.time(council.reading),
          voting: says.span(council.voting),
        })
      : says.noCouncil,
  earlyClose: ({ earlyClose = false }, says) => says.earlyClose({ isOn: earlyClose }),
  roomVotes: ({ roomVotes = false }, says) => says.roomVotes({ isOn: roomVotes }),
  showOfHands: ({ showOfHands = false }, says) => says.showOfHands({ isOn: showOfHands }),
  enteredBallots: ({ enteredBallots = false }, says) => says.enteredBallots({ isOn: enteredBallots }),
  canvass: ({ canvass }, says) => says.canvass({ time: says.time(canvass) }),
  privacy({ privacy = USUAL_PRIVACY }, says, { words, say }) {
    const { privacies } = words.charter;
    const allowed = say.list(
      privacy.allowed.map((one) => privacies[one]),
      'disjunction',
    );
    const trustees =
      privacy.trustees > 0 ? says.trustees({ count: privacy.trustees, time: says.span(privacy.release) }) : '';
    return `${says.privacy({ usual: privacies[privacy.usual], persons: privacies[privacy.persons], allowed })} ${trustees}`.trim();
  },
  delegation: ({ delegation }, says, { say }) =>
    delegation?.allowed
      ? says.delegation({ topics: say.list(delegation.topics.map(humaniseCode)), cap: delegation.cap ?? 0 })
      : says.noDelegation,
  lateSwing: ({ lateSwing }, says) => says.lateSwing({ share: says.share(lateSwing) }),
  outage: ({ outage }, says) => says.outage({ time: says.time(outage) }),
  objections: ({ objections }, says) => says.objections({ time: says.time(objections) }),
  contest(rules, says, { words }) {
    const { close, ordinary, charter } = rules.contest ?? {};
    const [stated, applied] = rules.disputes?.arbiters
      ? [says.time(close), says.time(closeResultContestPeriodOf(rules))]
      : [];
    const told = describeWaits(says.contest, {
      close: applied,
      ordinary: says.time(ordinary),
      charter: says.time(charter),
    });
    return stated && !applied ? `${told} ${words.disputes.needsLongVote({ time: stated })}` : told;
  },
  disputes: ({ disputes }, says) =>
    disputes?.arbiters
      ? says.disputes({ count: disputes.arbiters, time: says.span(disputes.ruling) })
      : says.noDisputes,
  timelock: ({ timelock = {} }, says) =>
    describeWaits(says.timelock, { ordinary: says.time(timelock.ordinary), charter: says.time(timelock.charter) }),
  veto({ veto }, says, { words }) {
    if (!veto?.guardians) return says.noVeto;
    const grounds = veto.grounds.map((one) => words.guardians.veto.fields.ground.options[one]).join('; ');
    return says.veto({
      count: veto.guardians,
      time: says.span(veto.window),
      grounds,
      needs: says.needs(veto.override),
    });
  },
  emergency({ emergency }, says, { words, say }) {
    if (!emergency?.conveners.length) return says.noEmergency;
    const limits = says.emergency({
      conveners: say.list(
        emergency.conveners.map((role) => words.clauses.roles[role]),
        'disjunction',
      ),
      notice: says.time(emergency.notice),
      every: says.time(emergency.every),
      presence: says.share(emergency.presence) ?? '',
      voting: says.span(emergency.voting),
      needs: says.needs(emergency.decision),
      effect: says.span(emergency.effect),
    });
    return emergency.rollCall ? `${limits} ${says.rollCall}` : limits;
  },
  admission: ({ admission = USUAL_ADMISSION }, says) => says.admission({ count: admission }),
  membershipBeforeFreeze: ({ membershipBeforeFreeze: wait }, says) =>
    says.membershipBeforeFreeze({ time: says.time(wait) }),
  roleMinimum(rules, says, { words, say }) {
    const needed = OFFICES.filter((role) => minimumHoldersOf(rules, role) > 0);
    return says.roleMinimum({
      roles: say.list(needed.map((role) => `${words.clauses.roles[role]} (${minimumHoldersOf(rules, role)})`)),
    });
  },
  invitation: ({ invitation }, says) => says.invitation({ time: says.span(invitation) }),
  token: ({ token }, says) => says.token({ time: says.span(token) }),
  recovery: (rules, says) =>
    says.recovery({ time: says.span(recoveryWaitOf(rules)), isSet: rules.recovery !== undefined }),
  corroborations: ({ corroborations }, says) => says.corroborations({ count: corroborations }),
  holds: ({ holds = false }, says) => says.holds({ isOn: holds }),
  privateDecisions: (rules, says) => says.privateDecisions({ isOn: !decisionsArePublic(rules) }),
  publicity: ({ publicity = NOTHING_PUBLIC }, says) => says.publicity({ outflows: false, ...publicity }),
  largeDifference: ({ largeDifference = USUAL_LARGE_DIFFERENCE }, says, { say }) =>
    says.largeDifference({ amount: say.number(largeDifference) }),
};

const isZero = (time: Duration = {}): boolean => msOfDuration(time) === 0;

/** For each rule that a charter can do without, whether this one does. */
const IS_OFF: Readonly<Partial<Record<keyof Rules, (rules: Rules) => boolean>>> = {
  council: (rules) => !hasCouncil(rules),
  earlyClose: ({ earlyClose }) => !earlyClose,
  roomVotes: ({ roomVotes }) => !roomVotes,
  showOfHands: ({ showOfHands }) => !showOfHands,
  emergency: ({ emergency }) => !emergency?.conveners.length,
  canvass: ({ canvass }) => isZero(canvass),
  enteredBallots: ({ enteredBallots }) => !enteredBallots,
  delegation: ({ delegation }) => !delegation?.allowed,
  objections: ({ objections }) => isZero(objections),
  lateSwing: ({ lateSwing }) => lateSwing.n === 0,
  outage: ({ outage }) => isZero(outage),
  contest: ({ contest = {} }) => Object.values(contest).every(isZero),
  disputes: ({ disputes }) => !disputes?.arbiters,
  timelock: ({ timelock = {} }) => Object.values(timelock).every(isZero),
  veto: ({ veto }) => !veto?.guardians,
  membershipBeforeFreeze: ({ membershipBeforeFreeze }) => isZero(membershipBeforeFreeze),
  holds: ({ holds }) => !holds,
};

export const isRuleOff = (rules: Rules, rule: keyof Rules): boolean => IS_OFF[rule]?.(rules) ?? false;

export const isRule = (name: string): name is keyof Rules => Object.hasOwn(RULE_DESCRIBERS, name);

export const describeCharterRule = (visit: Visit, rules: Rules, rule: keyof Rules): string =>
  RULE_DESCRIBERS[rule](rules, ruleFormatters(visit), visit);

export const describeMajority = (visit: Visit, rule: DecisionRule): string => ruleFormatters(visit).needs(rule);
