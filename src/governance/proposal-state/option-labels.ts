// Labels an election's options. Pages and minutes each have their own way to name a candidate.
import { isElection, sharedTermOf, type Measure, type Option } from './measure.ts';

type NameCandidate = (person: string, index: number, option: Option) => string;

/** The options of a measure. In an election for a role, their titles are the candidates' names. */
export function withCandidatesNamed(measure: Measure, name: NameCandidate): readonly Option[] {
  if (!isElection(measure)) return [];
  if (!sharedTermOf(measure)) return measure.options;
  return measure.options.map((option, index) =>
    'person' in option.measure ? { ...option, title: name(option.measure.person, index, option) } : option,
  );
}

/** Returns a function that gives an option's title for its code. Any other code stands for the status quo. */
export const titleLookup = (options: readonly Option[], statusQuo: string) => (code: string) =>
  options.find(({ option }) => option === code)?.title ?? statusQuo;
