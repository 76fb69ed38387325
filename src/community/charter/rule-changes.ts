// Splits a change of the rules into settings, so that changes of different settings do not get in each other's way.
// A setting is the smallest part that a change can replace: a whole rule, such as `reading` or `privacy`, or a rule's
// value for one class of proposal, such as `decision.ordinary`.
import { applyRulesChange, areRulesEquivalent, type Rules, type RulesChange } from './rules.ts';

/** The rules that `applyRulesChange` changes class by class. */
const SET_BY_CLASS = ['decision', 'contest', 'timelock'];

/** A setting's name, with a change of that setting alone. */
type SettingChange = readonly [setting: string, change: RulesChange];

const splitBySetting = (change: RulesChange): SettingChange[] =>
  Object.entries(change).flatMap(([rule, value]): SettingChange[] =>
    SET_BY_CLASS.includes(rule)
      ? Object.entries(value ?? {}).map(([of, one]) => [`${rule}.${of}`, { [rule]: { [of]: one } }])
      : [[rule, { [rule]: value }]],
  );

/** The settings that a change gives a value for, even if it is the value that they have already. */
export const settingsNamedIn = (change: RulesChange): string[] => splitBySetting(change).map(([setting]) => setting);

/** The settings to which a change gives a different value. */
export const settingsChangedBy = (change: RulesChange, rules: Rules): string[] =>
  splitBySetting(change)
    .filter(([, one]) => !areRulesEquivalent(applyRulesChange(rules, one), rules))
    .map(([setting]) => setting);

export function withoutUnchangedSettings(change: RulesChange, rules: Rules): RulesChange {
  const changed = settingsChangedBy(change, rules);
  return Object.fromEntries(
    Object.entries(change).flatMap(([rule, value]): [string, unknown][] => {
      if (changed.includes(rule)) return [[rule, value]];
      const classes = Object.entries(value ?? {}).filter(([of]) => changed.includes(`${rule}.${of}`));
      return classes.length === 0 ? [] : [[rule, Object.fromEntries(classes)]];
    }),
  );
}
