// The fields of an election: a vote between options that each give the same role, for the same term, to a candidate.
import type { ChooseOne, Option, SingleMeasure } from '../../../proposal-state/measure.ts';
import { EditButton, groupInput, listInput, TitledFieldset } from './fields/groups.tsx';
import { fieldPath, type Input, type Sheet } from './fields/sheet.ts';
import { officeAndTermInputs } from './measures.fields.tsx';
import { subjectChoicesFor, subjectInput, type Subject } from './subjects.fields.tsx';

type Grant = Extract<SingleMeasure, { kind: 'grant-role' }>;
type Term = Pick<Grant, 'role' | 'until'>;

/** The hidden field that tells an election from any other vote between options. */
export const ELECTION = 'election';

export const isElectionSheet = (sheet: Sheet): boolean =>
  sheet.get('kind') === 'choose-one' && !sheet.isBlank(ELECTION);

/** The role and term that all the options grant. Undefined if they differ, or if any does something else. */
function sharedTermOf(options: readonly Option[] = []): Term | undefined {
  const first = options[0]?.measure;
  if (first?.kind !== 'grant-role') return undefined;
  const { role, until } = first;
  const isShared = options.every(
    ({ measure }) => measure.kind === 'grant-role' && measure.role === role && measure.until === until,
  );
  return isShared ? { role, ...(until !== undefined && { until }) } : undefined;
}

export const isForOneRole = ({ options }: ChooseOne): boolean => sharedTermOf(options) !== undefined;

function candidateInput(sheet: Sheet, term: Term | undefined): Input<SingleMeasure> {
  const person = subjectInput(sheet, subjectChoicesFor(sheet, 'grant-role') as Subject);
  const asGrant = (measure?: SingleMeasure) => (measure?.kind === 'grant-role' ? measure : undefined);
  return {
    fill: (measure, at) => [[fieldPath(at, 'kind'), 'grant-role'], ...person.fill(measure, at)],
    read: (at, before) => ({ kind: 'grant-role', ...person.read(at, asGrant(before)), ...term }) as Grant,
    show: (at, before) => [
      <input type="hidden" name={fieldPath(at, 'kind')} value="grant-role" />,
      person.show(at, asGrant(before)),
    ],
  };
}

/** @param asOption adds an option's title and details to the input for its measure */
export function candidatesInput(
  sheet: Sheet,
  asOption: (measure: Input<SingleMeasure>) => Input<Option>,
): Input<readonly Option[]> {
  const words = sheet.words.candidates;
  const office = groupInput<Term>(sheet, officeAndTermInputs(sheet, 'option'));
  const listFor = (term?: Term) =>
    listInput<Option>(sheet, {
      item: asOption(candidateInput(sheet, term)),
      remove: words.remove,
      fewest: 2,
      frame: (fields, { at, n }) => (
        <TitledFieldset sheet={sheet} first={fieldPath(at, 'kind')} title={words.title({ number: n })}>
          {fields}
        </TitledFieldset>
      ),
      adding: (next) => (
        <div class="another">
          <EditButton edit={[[fieldPath(next, 'kind'), 'grant-role']]} look="btn line">
            {words.add}
          </EditButton>
        </div>
      ),
    });
  return {
    fill: (options, at) => [
      [ELECTION, 'true'],
      ...office.fill(sharedTermOf(options) as Term, ''),
      ...listFor().fill(options, at),
    ],
    read: (at, before) => listFor(office.read('', sharedTermOf(before))).read(at, before),
    show: (at, before) => (
      <>
        <input type="hidden" name={ELECTION} value="true" />
        {office.show('', sharedTermOf(before))}
        <section class="candidates">{listFor().show(at, before)}</section>
      </>
    ),
  };
}
