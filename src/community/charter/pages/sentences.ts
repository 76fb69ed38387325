// Describes each of the charter's rules in a sentence or two.
import {
  minimumHoldersOf,
  NOTHING_PUBLIC,
  OFFICES,
  requiredSponsors,
  USUAL_LARGE_DIFFERENCE,
  USUAL_PRIVACY,
  type DecisionRule,
  type Fraction,
  type Rules,
} from '#community';
import { closeResultWaitOf } from '#governance';
import { msOfDuration, type Duration } from '#kernel';
import { formatDuration, humaniseCode, shareInWords } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';

/** Formatters for the values of rules. Zero is returned as undefined, so that the text can say that a rule is off. */
function ruleFormatters(visit: Visit) {
  const { charter } = visit.words;
  const time = (of: Duration = {}) => (msOfDuration(of) === 0 ? undefined : formatDuration(visit, of));
  const share = (of?: Fraction) => (of?.n ? shareInWords(visit, of) : undefined);
  const needs = ({ quorum, threshold, turnout, floor }: DecisionRule): string => {
    const isStrict = threshold.strict || threshold.tie === 'status-quo';
    const majority = charter[isStrict ? 'moreThan' : 'atLeast'](shareInWords(visit, threshold));
    return charter.needs(majority, share(quorum), share(turnout), share(floor));
  };
  return { ...charter.says, time, share, needs, span: (of: Duration) => formatDuration(visit, of) };
}

type RuleDescriber = (rules: Rules, says: ReturnType<typeof ruleFormatters>, visit: Visit) => string;

const RULE_DESCRIBERS: Readonly<Record<keyof Rules, RuleDescriber>> = {
  sponsors: (rules, says) => says.sponsors(requiredSponsors(rules)),
  reading: ({ reading }, says) => says.reading(says.time(reading)),
  voting: ({ voting }, says) => says.voting(says.span(voting)),
  decision: ({ decision }, says) => says.decision(says.needs(decision.ordinary), says.needs(decision.charter)),
  earlyClose: ({ earlyClose = false }, says) => says.earlyClose(earlyClose),
  showOfHands: ({ showOfHands = false }, says) => says.showOfHands(showOfHands),
  canvass: ({ canvass }, says) => says.canvass(says.time(canvass)),
  privacy({ privacy = USUAL_PRIVACY }, says, { words, say }) {
    const { privacies } = words.charter;
    const allowed = say.list(
      privacy.allowed.map((one) => privacies[one]),
      'disjunction',
    );
    const trustees = privacy.trustees > 0 ? says.trustees(privacy.trustees, says.span(privacy.release)) : '';
    return `${says.privacy(privacies[privacy.usual], privacies[privacy.persons], allowed)} ${trustees}`.trim();
  },
  delegation: ({ delegation }, says, { say }) =>
    delegation?.allowed
      ? says.delegation(say.list(delegation.topics.map(humaniseCode)), delegation.cap)
      : says.noDelegation,
  lateSwing: ({ lateSwing }, says) => says.lateSwing(says.share(lateSwing)),
  outage: ({ outage }, says) => says.outage(says.time(outage)),
  objections: ({ objections }, says) => says.objections(says.time(objections)),
  contest(rules, says, { words }) {
    const { close, ordinary, charter } = rules.contest ?? {};
    const [stated, applied] = rules.disputes?.arbiters ? [says.time(close), says.time(closeResultWaitOf(rules))] : [];
    const told = says.contest(applied, says.time(ordinary), says.time(charter));
    return stated && !applied ? `${told} ${words.disputes.needsLongVote(stated)}` : told;
  },
  disputes: ({ disputes }, says) =>
    disputes?.arbiters ? says.disputes(disputes.arbiters, says.span(disputes.ruling)) : says.noDisputes,
  timelock: ({ timelock = {} }, says) => says.timelock(says.time(timelock.ordinary), says.time(timelock.charter)),
  veto({ veto }, says, { words }) {
    if (!veto?.guardians) return says.noVeto;
    const grounds = veto.grounds.map((one) => words.guardians.veto.fields.ground.options[one]).join('; ');
    return says.veto(veto.guardians, says.span(veto.window), grounds, says.needs(veto.override));
  },
  emergency({ emergency }, says, { words, say }) {
    if (!emergency?.conveners.length) return says.noEmergency;
    return says.emergency({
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
  },
  admission: ({ admission = 1 }, says) => says.admission(admission),
  membershipBeforeFreeze: ({ membershipBeforeFreeze: wait }, says) => says.membershipBeforeFreeze(says.time(wait)),
  roleMinimum(rules, says, { words, say }) {
    const needed = OFFICES.filter((role) => minimumHoldersOf(rules, role) > 0);
    return says.roleMinimum(
      say.list(needed.map((role) => `${words.clauses.roles[role]} (${minimumHoldersOf(rules, role)})`)),
    );
  },
  invitation: ({ invitation }, says) => says.invitation(says.span(invitation)),
  token: ({ token }, says) => says.token(says.span(token)),
  corroborations: ({ corroborations }, says) => says.corroborations(corroborations),
  holds: ({ holds = false }, says) => says.holds(holds),
  publicity: ({ publicity = NOTHING_PUBLIC }, says) => says.publicity(publicity),
  largeDifference: ({ largeDifference = USUAL_LARGE_DIFFERENCE }, says, { say }) =>
    says.largeDifference(say.number(largeDifference)),
};

export const isRule = (name: string): name is keyof Rules => Object.hasOwn(RULE_DESCRIBERS, name);

export const describeCharterRule = (visit: Visit, rules: Rules, rule: keyof Rules): string =>
  RULE_DESCRIBERS[rule](rules, ruleFormatters(visit), visit);
