// Every setting of the charter's rules as a form field. Founding and rule changes share them.
import {
  applyRulesChange,
  findEmergencyRuleFault,
  findPrivacyRuleFault,
  findRulesFault,
  minimumHoldersOf,
  MOST_OPENING,
  MOST_SPONSORS,
  OFFICES,
  PRIVACIES,
  VETO_GROUNDS,
  type Rules,
  type RulesChange,
} from '#community';
import { CONSTRAINT, edgeRejections, limitConstraint, type PropertyProblem } from '#http';
import type { Visit } from '#web/visit.ts';
import type { Words } from '#web/words';
import * as input from './inputs.tsx';

const [SECOND, MINUTE, HOUR, QUARTER, YEAR] = [
  { seconds: 1 },
  { minutes: 1 },
  { hours: 1 },
  { days: 90 },
  { days: 365 },
];

const wait = input.period({}, QUARTER);
const holders = input.count(0, 100);
const privacyName = ({ charter }: Words, one: (typeof PRIVACIES)[number]): string => charter.privacies[one];
const numberOrNone = ({ form }: Words, n: number): string => (n === 0 ? form.none : String(n));
const upTo = (most: number): number[] => Array.from({ length: most + 1 }, (_, n) => n);

/**
 * Keyed by each setting's path in the rules. The bounds repeat those of `findRulesFault`, so that an error is shown at
 * its field.
 */
export const SETTINGS = {
  sponsors: input.count(1, MOST_SPONSORS),
  reading: wait,
  voting: input.period(SECOND, QUARTER),
  'decision.ordinary.quorum': input.share,
  'decision.ordinary.threshold': input.threshold,
  'decision.ordinary.turnout': input.share,
  'decision.ordinary.floor': input.share,
  'decision.charter.quorum': input.share,
  'decision.charter.threshold': input.threshold,
  'decision.charter.turnout': input.share,
  'decision.charter.floor': input.share,
  earlyClose: input.onOff,
  showOfHands: input.onOff,
  canvass: wait,
  'privacy.usual': input.oneOf(PRIVACIES, privacyName),
  'privacy.persons': input.oneOf(PRIVACIES, privacyName),
  'privacy.allowed': input.severalOf(PRIVACIES, privacyName, 0),
  'privacy.trustees': input.oneOf(
    upTo(MOST_OPENING).filter((n) => n !== 1),
    numberOrNone,
  ),
  'privacy.release': input.period(HOUR, QUARTER),
  'delegation.allowed': input.onOff,
  'delegation.topics': input.topics,
  'delegation.cap': input.limit(1_000_000),
  lateSwing: input.halfAtMost,
  outage: input.period({ minutes: 10 }, QUARTER, { mayBeOff: true }),
  objections: wait,
  'contest.close': wait,
  'contest.ordinary': wait,
  'contest.charter': wait,
  'disputes.arbiters': input.oneOf(
    upTo(15).filter((n) => n === 0 || n % 2 === 1),
    numberOrNone,
  ),
  'disputes.ruling': input.period(SECOND, QUARTER),
  'timelock.ordinary': wait,
  'timelock.charter': wait,
  'veto.guardians': holders,
  'veto.window': input.period(SECOND, QUARTER),
  'veto.grounds': input.severalOf(VETO_GROUNDS, ({ guardians }, one) => guardians.veto.fields.ground.options[one]),
  'veto.override.quorum': input.share,
  'veto.override.threshold': input.threshold,
  'emergency.conveners': input.severalOf(OFFICES, ({ clauses }, one) => clauses.roles[one], 0),
  'emergency.notice': input.period({}, { days: 7 }),
  'emergency.presence': input.someShare,
  'emergency.voting': input.period(SECOND, { days: 2 }),
  'emergency.decision.quorum': input.share,
  'emergency.decision.threshold': input.threshold,
  'emergency.effect': input.period(HOUR, QUARTER),
  'emergency.every': input.period({}, YEAR),
  admission: input.count(1, 100),
  membershipBeforeFreeze: input.period({}, YEAR),
  'roleMinimum.steward': input.count(1, 100),
  'roleMinimum.keeper': holders,
  'roleMinimum.guardian': holders,
  'roleMinimum.arbiter': holders,
  'roleMinimum.auditor': holders,
  invitation: input.period(MINUTE, YEAR),
  token: input.period(MINUTE, YEAR),
  corroborations: input.count(1, 100),
  holds: input.onOff,
  'publicity.totals': input.onOff,
  'publicity.names': input.onOff,
  'publicity.pictures': input.onOff,
  largeDifference: input.count(0, 1_000_000_000),
} satisfies Record<string, input.Input<unknown>>;

export type Setting = keyof typeof SETTINGS;

const ruleOf = (setting: Setting) => setting.split('.', 1)[0] as keyof Rules;

export const settingsOf = (rule: keyof Rules): Setting[] =>
  (Object.keys(SETTINGS) as Setting[]).filter((setting) => ruleOf(setting) === rule);

type Tree = Readonly<Record<string, unknown>>;

const valueAt = (rules: object, setting: Setting): unknown =>
  setting.split('.').reduce<unknown>((tree, key) => (tree as Tree | undefined)?.[key], rules);

function withValue(tree: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  const { [key]: inner, ...others } = (tree ?? {}) as Tree;
  const next = withValue(inner, rest, value);
  return next === undefined ? others : { ...others, [key]: next };
}

const labelsIn = ({ charter }: Words): Readonly<Record<Setting, string>> => ({ ...charter.rules, ...charter.settings });

/** A form with fields for some of the settings. `name` is the prefix of their field names. */
export interface RulesForm {
  readonly name: string;
  readonly settings: readonly Setting[];
  /** The fields' initial values. Settings without a field keep their value from here. */
  readonly rules: Rules;
}

const fieldName = ({ name }: RulesForm, setting: Setting): string => `${name}.${setting}`;

export const labelsOf = ({ words }: Visit, form: RulesForm): Record<string, string> =>
  Object.fromEntries(form.settings.map((setting) => [fieldName(form, setting), labelsIn(words)[setting]]));

export function SettingFields({ visit, form }: { readonly visit: Visit; readonly form: RulesForm }) {
  const labels = labelsIn(visit.words);
  return (
    <>
      {form.settings.map((setting) =>
        (SETTINGS[setting] as input.Input<unknown>).show({
          visit,
          name: fieldName(form, setting),
          label: labels[setting],
          value: valueAt(form.rules, setting),
        }),
      )}
    </>
  );
}

/** Once every value is within its bounds, only these clashes between rules are left. */
function findRuleClash(rules: Rules, before: Rules): string | undefined {
  if (findRulesFault(rules, before) === undefined) return undefined;
  if (findPrivacyRuleFault(rules)) return 'privacyClash';
  if (findEmergencyRuleFault(rules.emergency, rules.decision.ordinary)) return 'emergencyClash';
  return (rules.admission ?? 1) > minimumHoldersOf(rules, 'steward') ? 'admissionClash' : 'ratifyingClash';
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
  let change: unknown = Object.fromEntries(form.settings.map(ruleOf).map((rule) => [rule, form.rules[rule]]));
  for (const setting of form.settings) {
    const property = fieldName(form, setting);
    const text = (part?: string) => typed.get(input.partName(property, part));
    const value = (SETTINGS[setting] as input.Input<unknown>).read(text, language, valueAt(form.rules, setting));
    if (value instanceof input.InputError)
      problems.push({
        property,
        problem: `${value.code} ${value.limit ?? ''}`,
        code: value.code,
        [CONSTRAINT]: limitConstraint(value.code, value.limit),
      });
    else change = withValue(change, setting.split('.'), value);
  }
  const clash = problems.length === 0 && findRuleClash(applyRulesChange(before, change as RulesChange), before);
  if (clash) problems.push({ property: fieldName(form, form.settings[0] as Setting), problem: clash, code: clash });
  if (problems.length > 0) throw edgeRejections.MalformedRequest({ problems });
  return change as RulesChange;
}
