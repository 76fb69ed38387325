// The column-mapping step of a spreadsheet upload: choose the sheet, each column's meaning and the rows to import.
import type { ComponentChildren } from 'preact';
import {
  FILTER,
  FUTURE_DATES,
  OTHER_VALUES,
  PAST_DATES,
  UNUSED,
  type ColumnAnswers,
  type ColumnReport,
  type ReadColumn,
  type ReadValue,
} from '#community';
import type { Visit } from '#web/visit.ts';
import type { ColumnWords } from './texts.ts';
import { Section } from '#web/kit/section.tsx';
import { PostForm, Radios } from '#web/kit/form.tsx';

export const TABLE_TYPES = '.csv,.tsv,.txt,.xlsx,.xls,.ods,text/csv,text/plain';

interface ColumnPageProps {
  readonly visit: Visit;
  readonly words: ColumnWords;
}

interface StepProps extends ColumnPageProps {
  /** The URL that the form posts to. */
  readonly action: string;
  readonly carried: ComponentChildren;
  /** The page for choosing another file. */
  readonly start: string;
}

/** Hidden fields that pass the answers given so far on to the next step. */
export function CarriedColumns({ column = [], lines = [] }: ColumnAnswers) {
  return (
    <>
      {Object.entries({ column, lines }).flatMap(([name, answers]) =>
        answers.map((answer) => <input type="hidden" name={`${name}[]`} value={answer} />),
      )}
    </>
  );
}

const columnDisplayName = (words: ColumnWords, { column, heading }: ReadColumn): string =>
  heading === '' ? words.unnamed({ column }) : (new Map(Object.entries(words.added)).get(heading) ?? heading);

function describeMissing(words: ColumnWords, [first = '', ...others]: readonly string[]): string {
  const meanings = others.reduce(
    (earlier, meaning) => words.nextMissing({ meanings: earlier, meaning }),
    words.firstMissing({ meaning: first }),
  );
  return words.missing({ meanings });
}

function valueDisplayName(words: ColumnWords, { value }: ReadValue): string {
  const groups = new Map([
    ['', words.empty],
    [OTHER_VALUES, words.otherValues],
    [PAST_DATES, words.pastDates],
    [FUTURE_DATES, words.futureDates],
  ]);
  return groups.get(value) ?? value;
}

const formatSamples = (words: ColumnWords, { samples }: ReadColumn): string => samples.join(' · ') || words.empty;

const meaningDisplayName = (words: ColumnWords, meaning: string): string =>
  meaning === FILTER ? words.filter : meaning === UNUSED ? words.unused : (words.meanings[meaning] ?? meaning);

function ImportStepLayout({
  title,
  children,
  ...step
}: StepProps & { readonly title: string; readonly children: ComponentChildren }) {
  return (
    <div class="slim">
      <h1>
        <b>{title}</b>
      </h1>
      <PostForm action={step.action} enctype="multipart/form-data" class="column-step">
        {step.carried}
        {children}
      </PostForm>
      <p>
        <a href={step.start}>{step.words.otherFile}</a>
      </p>
    </div>
  );
}

export function SheetChoicePage({ sheets, ...step }: StepProps & { readonly sheets: readonly string[] }) {
  const { visit, words } = step;
  return (
    <ImportStepLayout {...step} title={words.sheets}>
      <div class="yours">
        <Radios
          visit={visit}
          name="sheet"
          label={words.whichSheet}
          options={sheets.map((name) => [name, name])}
          required
        />
        <button class="btn wide">{words.goOn}</button>
      </div>
    </ImportStepLayout>
  );
}

/**
 * For each value in a filter column, asks whether to import or skip the rows that have it.
 * The selects are not `required`, because CSS hides them if the column is given another meaning. If an answer is
 * missing, the server asks again.
 */
function ValueChoices({ visit, words, column }: ColumnPageProps & { readonly column: ReadColumn }) {
  return (
    <fieldset class="values">
      <legend>{words.whichLines}</legend>
      {column.values?.map((one) => (
        <label>
          <span>
            {valueDisplayName(words, one)}{' '}
            <span class="hint">{words.lines({ formatted: visit.say.number(one.lines), count: one.lines })}</span>
          </span>
          <select class="f" name="lines[]">
            {one.counts === null && <option value="">{words.choose}</option>}
            {(['take', 'skip'] as const).map((verdict) => (
              <option value={`${column.column}=${one.value}=${verdict}`} selected={one.counts === (verdict === 'take')}>
                {words[verdict]}
              </option>
            ))}
          </select>
        </label>
      ))}
    </fieldset>
  );
}

function ColumnChoice({ column, ...seen }: ColumnPageProps & { readonly column: ReadColumn }) {
  const { words } = seen;
  const id = `column-${column.column}`;
  return (
    <li>
      <div>
        <label for={id}>{columnDisplayName(words, column)}</label>
        <span class="hint" id={`${id}-hint`}>
          {formatSamples(words, column)} {column.question === 'twice' && <b>{words.twice}</b>}
        </span>
      </div>
      <select class="f" id={id} name="column[]" aria-describedby={`${id}-hint`} required>
        {column.meaning === null && <option value="">{words.choose}</option>}
        {[...Object.keys(words.meanings), FILTER, UNUSED].map((meaning) => (
          <option value={`${column.column}=${meaning}`} selected={meaning === column.meaning}>
            {meaningDisplayName(words, meaning)}
          </option>
        ))}
      </select>
      {column.values && <ValueChoices {...seen} column={column} />}
    </li>
  );
}

/**
 * The page that asks what each column means. Columns that need the user's attention come first, so that nobody has to
 * look for them among forty others.
 */
export function ColumnsPage({ report: { columns, missing }, ...step }: StepProps & { readonly report: ColumnReport }) {
  const { visit, words } = step;
  const {
    open = [],
    read = [],
    unused = [],
  } = Object.groupBy(columns, ({ question, meaning }) => (question ? 'open' : meaning === UNUSED ? 'unused' : 'read'));
  const renderColumnList = (some: readonly ReadColumn[]) => (
    <ul class="columns">
      {some.map((column) => (
        <ColumnChoice visit={visit} words={words} column={column} />
      ))}
    </ul>
  );
  const lacking = missing.map((meaning) => meaningDisplayName(words, meaning));
  return (
    <ImportStepLayout {...step} title={words.title}>
      <p class="big">{words.how}</p>
      {open.length + lacking.length > 0 && (
        <div class="yours">
          <h2>{words.toCheck}</h2>
          {lacking.length > 0 && (
            <p>
              {describeMissing(words, lacking)} {words.addColumn}
            </p>
          )}
          {open.length > 0 && renderColumnList(open)}
        </div>
      )}
      {Object.entries({ read, leftOut: unused }).map(
        ([group, some]) =>
          some.length > 0 && (
            <Section title={group === 'read' ? words.read : words.leftOut}>{renderColumnList(some)}</Section>
          ),
      )}
      <button class="btn wide">{words.goOn}</button>
    </ImportStepLayout>
  );
}

/**
 * Shows how each column was read, with a button for changing that. Place it inside a form that carries the file,
 * because the button submits that form to `action` with `show=columns`.
 */
export function ColumnMappingSummary({
  visit,
  words,
  report,
  action,
}: ColumnPageProps & { readonly report: ColumnReport; readonly action: string }) {
  const { read = [], unused = [] } = Object.groupBy(report.columns, ({ meaning }) =>
    meaning === UNUSED ? 'unused' : 'read',
  );
  const formatValueChoices = ({ values = [] }: ReadColumn): string =>
    values
      .map(
        (one) =>
          `${valueDisplayName(words, one)} (${visit.say.number(one.lines)}): ${one.counts ? words.take : words.skip}`,
      )
      .join(' · ');
  return (
    <Section class="read-as" title={words.readAs}>
      {report.remembered && <p>{words.remembered}</p>}
      <dl>
        {[...read, ...unused].map((column) => (
          <div>
            <dt>{columnDisplayName(words, column)}</dt>
            <dd class={column.meaning === UNUSED ? 'soft' : undefined}>
              {meaningDisplayName(words, column.meaning ?? UNUSED)}
            </dd>
            <dd class="hint">{formatValueChoices(column) || formatSamples(words, column)}</dd>
          </div>
        ))}
      </dl>
      <button class="btn line" name="show" value="columns" formaction={action} formnovalidate>
        {words.change}
      </button>
    </Section>
  );
}
