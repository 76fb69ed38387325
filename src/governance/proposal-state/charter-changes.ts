// Finds the changes to the charter that stand in a measure's way. Deciders ask the charter, and pages ask a view.
import {
  applyRulesChange,
  findRulesFault,
  lastChangedRevision,
  lastChangingProposal,
  settingsNamedIn,
  type Charter,
  type CharterPart,
  type Rules,
  type RulesChange,
  type TrackedPart,
  isForCouncil,
  trackedPartOf,
  type Decided,
} from '#community';
import { charterPartOf, resolutionsEndedBy, singleMeasuresOf, type Measure, type SingleMeasure } from './measure.ts';

export interface CharterChange {
  readonly touched: CharterPart;
  /** The charter revision that the change created. */
  readonly movedTo: number;
  /** The proposal that made the change. Absent if something expired. */
  readonly by?: string;
}

interface CharterHistory {
  readonly rules: Rules;
  readonly lastChangeOf: (part: TrackedPart) => { readonly movedTo: number; readonly by: string | null } | undefined;
}

const fits = (change: RulesChange, rules: Rules): boolean =>
  findRulesFault(applyRulesChange(rules, change), rules) === undefined;

/** A rule change depends only on the settings that it names, for as long as it fits in with the others. */
const partsReliedOn = (measure: SingleMeasure, touched: CharterPart, rules: Rules): readonly TrackedPart[] =>
  measure.kind === 'change-rules' && fits(measure.rules, rules)
    ? settingsNamedIn(measure.rules).map((setting) => `setting ${setting}` as const)
    : [touched];

/** A proposal's text, or its row. */
export type Proposed = Decided & { readonly measure: Measure };

/** The latest change since `revision` that the measure would overwrite, or that it does not fit in with. */
export function findChangeSince(
  { rules, lastChangeOf }: CharterHistory,
  text: Proposed,
  revision: number,
): CharterChange | undefined {
  const changes = singleMeasuresOf(text.measure).flatMap((way) => {
    const touched = charterPartOf(way);
    if (touched === undefined) return [];
    // A council's change stands only in the way of the council's own proposals.
    const parts = isForCouncil(text)
      ? [touched, trackedPartOf(touched, { council: true })]
      : partsReliedOn(way, touched, rules);
    return parts.flatMap((part): CharterChange[] => {
      const { movedTo = 0, by = null } = lastChangeOf(part) ?? {};
      if (movedTo <= revision) return [];
      if (by !== null) return [{ touched, movedTo, by }];
      // Adopting a protocol that has since expired overwrites nothing, so it is no conflict.
      return way.kind === 'adopt-protocol' ? [] : [{ touched, movedTo }];
    });
  });
  return changes.toSorted((a, b) => b.movedTo - a.movedTo)[0];
}

export function charterChangeSince(charter: Charter, text: Proposed, revision: number): CharterChange | undefined {
  if (charter.status === 'absent') return undefined;
  const lastChangeOf = (part: TrackedPart) => ({
    movedTo: lastChangedRevision(charter, part),
    by: lastChangingProposal(charter, part) ?? null,
  });
  return findChangeSince({ rules: charter.rules, lastChangeOf }, text, revision);
}

function wouldOvertake(first: SingleMeasure, second: SingleMeasure, rules: Rules): boolean {
  if (first.kind === 'change-rules' && second.kind === 'change-rules') {
    const named = settingsNamedIn(first.rules);
    return (
      settingsNamedIn(second.rules).some((setting) => named.includes(setting)) ||
      !fits(second.rules, applyRulesChange(rules, first.rules))
    );
  }
  if (first.kind === 'resolution')
    return resolutionsEndedBy(first).some((id) => resolutionsEndedBy(second).includes(id));
  // Extending a suspension leaves the protocol's text as it is.
  const changed = first.kind === 'ratify-suspension' ? undefined : charterPartOf(first);
  return changed !== undefined && changed === charterPartOf(second);
}

/** Whether enacting the first measure could keep the second from being enacted. */
export const mayOvertake = (first: Measure, second: Measure, rules: Rules): boolean =>
  singleMeasuresOf(first).some((one) => singleMeasuresOf(second).some((other) => wouldOvertake(one, other, rules)));
