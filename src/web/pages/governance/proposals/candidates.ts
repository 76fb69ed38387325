// Lists an election's candidates by name. Their stored titles say "Ada becomes a steward", which only winners do. Pure.
import type { Visit } from '#web/visit.ts';
import { generateTitle, regenerateTitles } from '#governance/proposal-state/generated-titles.ts';
import type { Measure, Option } from '#governance/proposal-state/measure.ts';
import { titleLookup, withCandidatesNamed } from '#governance/proposal-state/option-labels.ts';
import { describeReElection } from './seating.ts';

/** A reader who may not see the name gets the candidate's number on the ballot. */
export const nameCandidate = (visit: Visit, person: string, index: number): string =>
  visit.nameOf(person) ?? visit.words.decisions.elections.candidate({ number: index + 1 });

function hasGeneratedTitle({ say: { language } }: Visit, option: Option): boolean {
  const { title, measure } = regenerateTitles(option, () => undefined, language);
  return 'person' in measure && title === generateTitle(measure, language);
}

/** An option's title, unless it was generated and says that somebody becomes what they are already. */
export const optionTitleOf = (visit: Visit, option: Option, frozenAt?: number | null): string =>
  (hasGeneratedTitle(visit, option) && describeReElection(visit, option.measure, frozenAt)) || option.title;

/** The options as a ballot lists them. Titles that a person wrote are left alone, as is any other kind of choice. */
export const labelOptions = (visit: Visit, measure: Measure): readonly Option[] =>
  withCandidatesNamed(measure, (person, index, option) =>
    hasGeneratedTitle(visit, option) ? nameCandidate(visit, person, index) : option.title,
  );

export const optionLabelLookup = (visit: Visit, measure: Measure) =>
  titleLookup(labelOptions(visit, measure), visit.words.decisions.statusQuo);
