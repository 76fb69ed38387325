// Tells a span of custody, and what the rules made of its handover, on pages and in case files.
import { isLate, type Finding, type RuleInForce, type Span } from '#custody';
import type { Visit } from '#web/visit.ts';
import { describeOwner, formatNonBreakingLotNumber } from '../lots/naming.ts';

type NamedRule = Pick<RuleInForce, 'title' | 'since'> & Partial<RuleInForce>;
type Speaking = Pick<Visit, 'say' | 'words'>;

interface Judged {
  readonly finding: Finding;
  readonly because: readonly NamedRule[];
  readonly inForce?: readonly NamedRule[];
}

export function nameRule({ say, words }: Speaking, { kind, title, since, until, isReplaced }: NamedRule): string {
  const { hands } = words.materials;
  if (kind === 'expulsion') return words.custody.breaches.expulsion;
  const rule = words.people.said({ text: title });
  if (since === null) return rule;
  const day = say.dayAndTime(since);
  if (!until) return hands.rule({ rule, day });
  return hands[isReplaced ? 'replacedRule' : 'endedRule']({ rule, day, end: say.dayAndTime(until) });
}

const nameRules = (speaking: Speaking, rules: readonly NamedRule[]): string =>
  speaking.say.list(rules.map((one) => nameRule(speaking, one)));

const listRulesOfFinding = ({ finding, because, inForce = [] }: Judged) => (finding === 'allowed' ? inForce : because);

export function describeFinding(speaking: Speaking, judged: Judged): string {
  const { hands } = speaking.words.materials;
  const rules = listRulesOfFinding(judged);
  return rules.length === 0 ? hands.noRule : hands.findings[judged.finding]({ rules: nameRules(speaking, rules) });
}

/** The rules during a span that its handover's finding does not name. */
function describeOtherRules(visit: Visit, { rules, handover }: Span): string | undefined {
  const { hands } = visit.words.materials;
  const named = handover ? listRulesOfFinding(handover) : [];
  const others = rules.filter(({ rule, since }) => !named.some((one) => one.rule === rule && one.since === since));
  if (others.length === 0) return undefined;
  return hands[others.length < rules.length ? 'alsoInForce' : 'inForce']({ rules: nameRules(visit, others) });
}

function describeEmptying({ say, words }: Visit, { emptied, to }: Span): string | undefined {
  if (!emptied || to === null) return undefined;
  const { hands } = words.materials;
  const { how, into } = emptied;
  const day = say.dayAndTime(to);
  return how === 'merged' || how === 'split'
    ? hands.wentInto({ day, number: formatNonBreakingLotNumber(into ?? '') })
    : hands.emptied[how]({ day });
}

/** In three parts, because a page sets a breach in bold. @param disputed the id of the handover that is disputed */
export function describeSpan(visit: Visit, span: Span, disputed?: string) {
  const { hands } = visit.words.materials;
  const { enteredAt, handover, custodian, owner } = span;
  const from = handover?.statedAt ?? span.from;
  const began = visit.say.dayAndTime(from);
  const isDisputed = handover !== null && handover.transfer === disputed;
  const isUneventful = handover?.finding === 'allowed' && handover.inForce.length === 0;
  const beginning = [
    isDisputed && hands.disputed,
    isLate(from, enteredAt) ? hands.fromLate({ began, day: visit.say.day(enteredAt) }) : hands.from({ began }),
    owner !== custodian && `${hands.owned.first(describeOwner(visit, owner))}.`,
  ];
  return {
    beginning: beginning.filter(Boolean).join(' '),
    finding: handover && (isDisputed || !isUneventful) ? describeFinding(visit, handover) : '',
    sequel: [describeOtherRules(visit, span), describeEmptying(visit, span)].filter(Boolean).join(' '),
  };
}
