// A form field for every setting in the charter's rules. Used by both the founding form and the form that proposes a
// rule change.
import {
  USUAL_ADMISSION,
  applyRulesChange,
  findEmergencyRuleFault,
  findPrivacyRuleFault,
  findRulesFault,
  MAX_REQUIRED_TRUSTEES,
  MAX_SPONSORS,
  OFFICES,
  PRIVACIES,
  VETO_GROUNDS,
  type Rules,
  type RulesChange,
  COUNCIL_MATTERS,
} from '#community';
import { CONSTRAINT, edgeRejections, limitConstraint, type PropertyProblem } from '#http';
import type { Visit, Words } from '#web/visit.ts';
import * as input from './inputs.tsx';

const SECOND = { seconds: 1 };
const MINUTE = { minutes: 1 };
const HOUR = { hours: 1 };
const QUARTER = { days: 90 };
const YEAR = { days: 365 };

const waitingPeriodInput = input.periodInput({}, QUARTER);
const holderCountInput = input.wholeNumberInput(0, 100);
const privacyName = ({ charter }: Words, one: (typeof PRIVACIES)[number]): string => charter.privacies[one];
const formatNumberOrNone = ({ form }: Words, n: number): string => (n === 0 ? form.none : String(n));
const integersUpTo = (most: number): number[] => Array.from({ length: most + 1 }, (_, n) => n);

/**
 * The input for each setting, keyed by the setting's path in the rules. The bounds duplicate those in `findRulesFault`,
 * so that the form can show an error next to the right field.
 */
export const SETTINGS = {
  sponsors: input.wholeNumberInput(1, MAX_SPONSORS),
  reading: waitingPeriodInput,
  voting: input.periodInput(SECOND, QUARTER),
  'decision.ordinary.quorum': input.fractionInput,
  'decision.ordinary.threshold': input.thresholdInput,
  'decision.ordinary.turnout': input.fractionInput,
  'decision.ordinary.floor': input.fractionInput,
  'decision.charter.quorum': input.fractionInput,
  'decision.charter.threshold': input.thresholdInput,
  'decision.charter.turnout': input.fractionInput,
  'decision.charter.floor': input.fractionInput,
  'council.decides': input.multipleChoiceInput(COUNCIL_MATTERS, ({ council }, one) => council.matters[one], 0),
  'council.reading': waitingPeriodInput,
  'council.voting': input.periodInput(SECOND, QUARTER),
  earlyClose: input.onOffInput,
  roomVotes: input.onOffInput,
  showOfHands: input.onOffInput,
  canvass: waitingPeriodInput,
  enteredBallots: input.onOffInput,
  'privacy.usual': input.singleChoiceInput(PRIVACIES, privacyName),
  'privacy.persons': input.singleChoiceInput(PRIVACIES, privacyName),
  'privacy.allowed': input.multipleChoiceInput(PRIVACIES, privacyName, 0),
  'privacy.trustees': input.singleChoiceInput(
    integersUpTo(MAX_REQUIRED_TRUSTEES).filter((n) => n !== 1),
    formatNumberOrNone,
  ),
  'privacy.release': input.periodInput(HOUR, QUARTER),
  'delegation.allowed': input.onOffInput,
  'delegation.topics': input.topicsInput,
  'delegation.cap': input.optionalLimitInput(1_000_000),
  lateSwing: input.atMostHalfInput,
  outage: input.periodInput({ minutes: 10 }, QUARTER, { mayBeOff: true }),
  objections: waitingPeriodInput,
  'contest.close': waitingPeriodInput,
  'contest.ordinary': waitingPeriodInput,
  'contest.charter': waitingPeriodInput,
  'disputes.arbiters': input.singleChoiceInput(
    integersUpTo(15).filter((n) => n === 0 || n % 2 === 1),
    formatNumberOrNone,
  ),
  'disputes.ruling': input.periodInput(SECOND, QUARTER),
  'timelock.ordinary': waitingPeriodInput,
  'timelock.charter': waitingPeriodInput,
  'veto.guardians': holderCountInput,
  'veto.window': input.periodInput(SECOND, QUARTER),
  'veto.grounds': input.multipleChoiceInput(
    VETO_GROUNDS,
    ({ guardians }, one) => guardians.veto.fields.ground.options[one],
  ),
  'veto.override.quorum': input.fractionInput,
  'veto.override.threshold': input.thresholdInput,
  'emergency.conveners': input.multipleChoiceInput(OFFICES, ({ clauses }, one) => clauses.roles[one], 0),
  'emergency.notice': input.periodInput({}, { days: 7 }),
  'emergency.presence': input.nonZeroFractionInput,
  'emergency.rollCall': input.onOffInput,
  'emergency.voting': input.periodInput(SECOND, { days: 2 }),
  'emergency.decision.quorum': input.fractionInput,
  'emergency.decision.threshold': input.thresholdInput,
  'emergency.effect': input.periodInput(HOUR, QUARTER),
  'emergency.every': input.periodInput({}, YEAR),
  admission: input.wholeNumberInput(1, 100),
  membershipBeforeFreeze: input.periodInput({}, YEAR),
  'roleMinimum.steward': input.wholeNumberInput(1, 100),
  'roleMinimum.keeper': holderCountInput,
  'roleMinimum.guardian': holderCountInput,
  'roleMinimum.arbiter': holderCountInput,
  'roleMinimum.auditor': holderCountInput,
  invitation: input.periodInput(MINUTE, YEAR),
  token: input.periodInput(MINUTE, YEAR),
  recovery: input.periodInput({ days: 1 }, QUARTER),
  corroborations: input.wholeNumberInput(1, 100),
  holds: input.onOffInput,
  privateDecisions: input.onOffInput,
  'publicity.totals': input.onOffInput,
  'publicity.outflows': input.onOffInput,
  'publicity.names': input.onOffInput,
  'publicity.pictures': input.onOffInput,
  largeDifference: input.wholeNumberInput(0, 1_000_000_000),
} satisfies Record<string, input.Input<unknown>>;

export type Setting = keyof typeof SETTINGS;

/** The compiler cannot match an input to the rule at its path, so values pass through unchecked. */
const inputFor = (setting: Setting) => SETTINGS[setting] as input.Input<unknown>;

const ruleOfSetting = (setting: Setting) => setting.split('.', 1)[0] as keyof Rules;

export const settingsOfRule = (rule: keyof Rules): Setting[] =>
  (Object.keys(SETTINGS) as Setting[]).filter((setting) => ruleOfSetting(setting) === rule);

type Tree = Readonly<Record<string, unknown>>;

/** What an omitted rule means, where that is not an empty field. */
const UNSTATED = { admission: USUAL_ADMISSION, privateDecisions: true };

const getSettingValue = (rules: object, setting: Setting): unknown =>
  setting.split('.').reduce<unknown>((tree, key) => (tree as Tree | undefined)?.[key], { ...UNSTATED, ...rules });

function setValueAtPath(tree: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  const { [key]: inner, ...others } = (tree ?? {}) as Tree;
  const next = setValueAtPath(inner, rest, value);
  return next === undefined ? others : { ...others, [key]: next };
}

const allSettingLabels = ({ charter }: Words): Readonly<Record<Setting, string>> => ({
  ...charter.rules,
  ...charter.settings,
});

/** A form with fields for some of the settings. `name` is the prefix of their field names. */
export interface RulesForm {
  readonly name: string;
  readonly settings: readonly Setting[];
  /** The initial values of the fields. Also supplies the values of the settings that have no field on the form. */
  readonly rules: Rules;
}

const fieldName = ({ name }: RulesForm, setting: Setting): string => `${name}.${setting}`;

export const rulesFormLabels = ({ words }: Visit, form: RulesForm): Record<string, string> =>
  Object.fromEntries(form.settings.map((setting) => [fieldName(form, setting), allSettingLabels(words)[setting]]));

export function SettingFields({ visit, form }: { readonly visit: Visit; readonly form: RulesForm }) {
  const labels = allSettingLabels(visit.words);
  return (
    <>
      {form.settings.map((setting) =>
        inputFor(setting).show({
          visit,
          name: fieldName(form, setting),
          label: labels[setting],
          value: getSettingValue(form.rules, setting),
        }),
      )}
    </>
  );
}

/**
 * Returns an error code if the rules contradict each other. Call it only after each value has been checked against its
 * own bounds.
 */
function findRuleClash(rules: Rules, before: Rules): string | undefined {
  if (findRulesFault(rules, before) === undefined) return undefined;
  if (findPrivacyRuleFault(rules)) return 'privacyClash';
  if (findEmergencyRuleFault(rules.emergency, rules.decision.ordinary)) return 'emergencyClash';
  return 'ratifyingClash';
}

/**
 * Reads a posted form, and returns a complete value for every rule that it has fields for.
 * @param before the rules that these would change
 * @throws Rejection MalformedRequest, naming each field to correct
 */
export function readSettings(
  form: RulesForm,
  typed: ReadonlyMap<string, string>,
  language: string,
  before: Rules = form.rules,
): RulesChange {
  const problems: PropertyProblem[] = [];
  let change: unknown = Object.fromEntries(form.settings.map(ruleOfSetting).map((rule) => [rule, form.rules[rule]]));
  for (const setting of form.settings) {
    const property = fieldName(form, setting);
    const getSubmittedText = (part?: string) => typed.get(input.subfieldName(property, part));
    const value = inputFor(setting).read(getSubmittedText, language, getSettingValue(form.rules, setting));
    if (value instanceof input.InputError)
      problems.push({
        property,
        problem: `${value.code} ${value.limit ?? ''}`,
        code: value.code,
        [CONSTRAINT]: limitConstraint(value.code, value.limit),
      });
    else change = setValueAtPath(change, setting.split('.'), value);
  }
  const read = change as RulesChange;
  const [first] = form.settings;
  const clash = problems.length === 0 && findRuleClash(applyRulesChange(before, read), before);
  if (clash && first) problems.push({ property: fieldName(form, first), problem: clash, code: clash });
  if (problems.length > 0) throw edgeRejections.MalformedRequest({ problems });
  return read;
}
