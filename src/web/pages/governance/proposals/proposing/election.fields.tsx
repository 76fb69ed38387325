// The fields of an election: a vote between options that each give the same role, for the same term, to a candidate.
import { defined } from '#kernel';
import { generateTitle } from '#governance/proposal-state/generated-titles.ts';
import {
  ELECTION_METHODS,
  isElection,
  MAX_OPTIONS,
  personsConcernedBy,
  sharedTermOf,
  type ChooseOne,
  type Measure,
  type Option,
  type Term,
} from '#governance/proposal-state/measure.ts';
import { seatsOf } from '#governance/proposal-state/seats.ts';
import { writtenProseOf } from '../effect.ts';
import { groupInput } from './fields/groups.tsx';
import { checkboxListInput } from './fields/named.tsx';
import { fieldPath, type Input, type Sheet } from './fields/sheet.ts';
import { checkboxInput, countInput, radioInput, textInput } from './fields/values.tsx';
import { officeAndTermInputs } from './measures.fields.tsx';
import { listAllCandidates, withSignInNote } from './subjects.fields.tsx';

/** The hidden field that tells an election from any other vote between options. */
export const ELECTION = 'election';

export const isElectionSheet = (sheet: Sheet): boolean =>
  sheet.get('kind') === 'choose-one' && !sheet.isBlank(ELECTION);

/** Gives new options numbered codes, because a code made from a title could contain a member's name. */
export function assignOptionCodes(options: readonly Option[], before: readonly Option[]): readonly Option[] {
  const taken = new Set(before.map(({ option }) => option));
  return options.map((one) => {
    if (taken.has(one.option)) return one;
    let n = 1;
    while (taken.has(`option-${n}`)) n += 1;
    taken.add(`option-${n}`);
    return { ...one, option: `option-${n}` };
  });
}

/** An election as the form asks for it. */
interface Answers extends Term, Pick<ChooseOne, 'method' | 'tie' | 'replacesHolders'> {
  readonly seats: number;
  readonly candidates: readonly string[];
}

function answersOf(measure: Measure | undefined): Answers | undefined {
  const term = measure && sharedTermOf(measure);
  if (!term || !isElection(measure)) return undefined;
  const { kind: _, options: __, ...settings } = measure;
  return { ...settings, ...term, seats: seatsOf(measure), candidates: personsConcernedBy(measure) };
}

function answersInput(sheet: Sheet): Input<Answers> {
  const { options } = sheet.words;
  const { form: words } = sheet.visit.words.decisions.elections;
  const { role, from, until } = officeAndTermInputs(sheet, 'option');
  const methods = ELECTION_METHODS.map((method) => [method, words.method[method]] as const);
  const ties = [
    ['status-quo', words.tie['status-quo']],
    ['lot', options.tie.lot],
  ] as const;
  return groupInput<Answers>(
    sheet,
    {
      role,
      seats: countInput(sheet, { label: words.seats }, MAX_OPTIONS),
      replacesHolders: checkboxInput(sheet, words.replaces, words.replacesHint),
      candidates: withSignInNote(sheet, checkboxListInput(sheet, words.candidates, { of: listAllCandidates(sheet) })),
      from,
      until,
    },
    {
      label: words.rare,
      inputs: {
        method: radioInput(sheet, { label: options.method.label }, methods, 'approval'),
        tie: radioInput(sheet, { label: words.tie.label, hint: options.tie.hint }, ties, 'status-quo'),
      },
    },
  );
}

const aboutField = (person: string): string => fieldPath('about', person);

const aboutInput = (sheet: Sheet, person: string): Input<string> =>
  textInput(sheet, { label: sheet.visit.name(person), isOptional: true, publicWhen: 'decision' }, 50_000, 2);

/** A candidate who already stood for this role keeps their option's code and title. */
function optionFor(sheet: Sheet, person: string, term: Term, before: readonly Option[]): Option {
  const measure = { kind: 'grant-role', person, ...term } as const;
  const earlier = before.find((one) => personsConcernedBy(one.measure).includes(person));
  const isSameRole = earlier?.measure.kind === 'grant-role' && earlier.measure.role === term.role;
  const title = isSameRole ? earlier.title : generateTitle(measure, sheet.visit.say.language);
  const prose = aboutInput(sheet, person).read(aboutField(person)) ?? title;
  return { option: earlier?.option ?? '', title, prose, measure };
}

/** A lone candidate needs no election: members say yes or no to them. */
export function electionInput(sheet: Sheet): Input<Measure> {
  const { form: words } = sheet.visit.words.decisions.elections;
  const input = answersInput(sheet);
  const optionsOf = (measure?: Measure) => (measure && isElection(measure) ? measure.options : []);
  return {
    fill(measure, at) {
      const answers = answersOf(measure);
      const about = optionsOf(measure).flatMap((option) =>
        personsConcernedBy(option.measure).map(
          (person) => [aboutField(person), writtenProseOf(sheet.visit, option) ?? ''] as const,
        ),
      );
      return [['kind', 'choose-one'], [ELECTION, 'true'], ...(answers ? input.fill(answers, at) : []), ...about];
    },
    read(at, before) {
      const answers = input.read(at, answersOf(before));
      if (!answers || !sheet.isSound) return undefined;
      const { role, from, until, candidates, ...settings } = answers;
      if (candidates.length > MAX_OPTIONS)
        return sheet.addError('candidates', words.candidates.label, 'max', MAX_OPTIONS);
      if (candidates.length < Math.max(settings.seats, settings.replacesHolders ? 2 : 1))
        return sheet.addError('candidates', words.candidates.label, 'fewCandidates');
      const term = { role, ...defined({ from, until }) };
      const options = candidates.map((person) => optionFor(sheet, person, term, optionsOf(before)));
      if (options.length === 1) return options[0]?.measure;
      return { kind: 'choose-one', ...settings, options: assignOptionCodes(options, optionsOf(before)) };
    },
    show(at, before) {
      const answers = answersOf(before);
      return (
        <>
          <input type="hidden" name="kind" value="choose-one" />
          <input type="hidden" name={ELECTION} value="true" />
          {input.show(at, answers)}
          {answers && (
            <details class="rare" open={!sheet.isBlank('about')}>
              <summary>{words.about}</summary>
              {answers.candidates.map((person) => aboutInput(sheet, person).show(aboutField(person)))}
            </details>
          )}
        </>
      );
    },
  };
}
