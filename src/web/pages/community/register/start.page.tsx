// The pages for choosing a register file and correcting its problems.
import type { RowFault } from '#community';
import { REGISTER_UPLOAD } from '#community/register/register-file.ts';
import type { ColumnReport } from '#community/sheets';
import { defined } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { CarriedColumns, ColumnMappingSummary, TABLE_TYPES } from '../sheets/columns.page.tsx';
import { FileField } from '#web/kit/file.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';
import type { ToldFault } from './texts.ts';
import type { SentRegister } from './register.commands.ts';

/** A file that a steward has uploaded, and their answers so far. */
export interface UploadState {
  readonly visit: Visit;
  readonly sent: SentRegister;
  readonly kept: string;
  /** Set once the columns have been identified. */
  readonly report?: ColumnReport;
}

/** A sample table that shows which columns a register needs, and what a number looks like. */
function ExampleTable({ visit }: { readonly visit: Visit }) {
  const {
    example: {
      caption,
      rows: [head = [], ...rows],
    },
  } = visit.words.register;
  return (
    <table class="sheet">
      <caption>{caption}</caption>
      <thead>
        <tr>
          {head.map((text) => (
            <th scope="col">{text}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((cells) => (
          <tr>
            {cells.map((text) => (
              <td>{text}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/**
 * Whether a register has ever been imported. An admitted member with no application must have been imported, and their
 * row still shows this after they sign in or leave.
 */
function hasHadRegister({ people }: Visit): boolean {
  if (people.registered.count() > 0 || people.import.count() > 0) return true;
  for (const { as, appliedAt } of people.member.scan()) if (as === 'admitted' && appliedAt === null) return true;
  return false;
}

/**
 * The upload form. It asks whether the file lists every resident only if there was an earlier import, because nobody
 * can be missing from the first.
 */
function ChooseFileForm({ visit }: { readonly visit: Visit }) {
  const { register } = visit.words;
  return (
    <PostForm action="/register/look" enctype="multipart/form-data" class="yours">
      {hasHadRegister(visit) && (
        <fieldset class="field">
          <legend>{register.whose}</legend>
          {(
            [
              ['true', register.everybody],
              ['false', register.some],
            ] as const
          ).map(([value, label]) => (
            <label class="tick-box">
              <input type="radio" name="whole:boolean" value={value} required />
              {label}
            </label>
          ))}
        </fieldset>
      )}
      <FileField
        visit={visit}
        name="file"
        label={register.file}
        hint={register.fileHint}
        limit={REGISTER_UPLOAD.bytes}
        accept={TABLE_TYPES}
        required
      />
      <button class="btn wide">{register.look}</button>
    </PostForm>
  );
}

export function RegisterUploadPage({ visit }: { readonly visit: Visit }) {
  const { register } = visit.words;
  const [bring, it] = register.start;
  const mayBring = visit.actsAs('steward');
  return (
    <div class="slim">
      <Headline detail={mayBring ? register.what : register.stewardsOnly}>
        {bring} <b>{it}</b>
      </Headline>
      <ErrorSummary visit={visit} />
      {mayBring && (
        <>
          <ChooseFileForm visit={visit} />
          <ExampleTable visit={visit} />
        </>
      )}
    </div>
  );
}

export function RegisterErrorsPage(upload: UploadState, faults: readonly RowFault[], total: number) {
  const { visit } = upload;
  const { say } = visit;
  const { register } = visit.words;
  return (
    <div class="slim">
      <Headline detail={register.mendHow}>
        <b>{register.mend({ formatted: say.number(total), count: total })}</b>
      </Headline>
      {upload.report && <p>{register.columns.orChange}</p>}
      <dl class="faults">
        {faults.map((fault) => (
          <div>
            <dt>{register.line({ line: say.number(fault.line) })}</dt>
            <dd>
              {register.faults[fault.fault as ToldFault]({
                sameAs: say.number(fault.sameAs ?? 0),
                text: fault.text ?? '',
              })}
            </dd>
          </div>
        ))}
      </dl>
      {total > faults.length && <p>{register.moreFaults({ count: say.number(total - faults.length) })}</p>}
      <ChooseFileForm visit={visit} />
      <ColumnSummaryForm {...upload} />
    </div>
  );
}

/** Hidden fields that carry the file and the answers to the next step. */
export function HiddenRegisterFields({
  sent: { whole, who, charset, sheet, hidden, column, lines },
  kept,
}: Pick<UploadState, 'sent' | 'kept'>) {
  return (
    <>
      <input type="hidden" name="whole:boolean" value={String(whole)} />
      {Object.entries(who).map(([line, member]) => (
        <input type="hidden" name={`who.${line}`} value={member} />
      ))}
      {Object.entries({ charset, sheet, hidden }).map(
        ([name, value]) => value && <input type="hidden" name={name} value={value} />,
      )}
      <CarriedColumns column={column} lines={lines} />
      <input type="hidden" name="kept" value={kept} />
    </>
  );
}

/** Shows how the columns were read. It must be inside a form that carries the file. */
export function ColumnSummary({ visit, report }: UploadState) {
  return report ? (
    <ColumnMappingSummary visit={visit} words={visit.words.register.columns} report={report} action="/register/look" />
  ) : null;
}

/** The column summary in a form of its own, for pages that have no other form with the file. */
export function ColumnSummaryForm(upload: UploadState) {
  if (!upload.report) return null;
  return (
    <PostForm action="/register/look" enctype="multipart/form-data">
      <HiddenRegisterFields {...upload} />
      <ColumnSummary {...upload} />
    </PostForm>
  );
}

/**
 * Builds the props for the page that maps columns. The earlier column answers are not carried over, because that page's
 * own fields replace them.
 */
export const columnStepProps = ({ visit, sent: { whole, who, charset, sheet, hidden }, kept }: UploadState) => ({
  visit,
  words: visit.words.register.columns,
  action: '/register/look',
  start: '/register',
  carried: <HiddenRegisterFields sent={{ whole, who, ...defined({ charset, sheet, hidden }) }} kept={kept} />,
});

/** Shown instead of an error when the import was saved but the views have not caught up. */
export function ImportSavedPage({ visit }: { readonly visit: Visit }) {
  const { register } = visit.words;
  return (
    <div class="slim">
      <Headline detail={register.savedHow}>
        <b>{register.saved}</b>
      </Headline>
      <p>
        <ButtonLink href="/register">{register.toSaved}</ButtonLink>
      </p>
    </div>
  );
}

export function NamesakesPage({ visit, sent, kept }: UploadState, faults: readonly RowFault[]) {
  const { register } = visit.words;
  const [are, same] = register.whoIsWho;
  return (
    <div class="slim">
      <Headline detail={register.whoHow}>
        {are} <b>{same}</b>
      </Headline>
      <PostForm action="/register/look" enctype="multipart/form-data" class="yours">
        <HiddenRegisterFields sent={sent} kept={kept} />
        {faults.map(({ line, text = '', persons = [] }) => (
          <fieldset class="field">
            <legend>{register.onRegister({ name: text, line: String(line) })}</legend>
            {persons.map((person) => (
              <label class="tick-box">
                <input type="radio" name={`who.${line}`} value={person} required />
                {register.same({ name: visit.name(person) })}
              </label>
            ))}
            <label class="tick-box">
              <input type="radio" name={`who.${line}`} value="new" required />
              {register.another}
            </label>
          </fieldset>
        ))}
        <button class="btn wide">{register.goOn}</button>
      </PostForm>
    </div>
  );
}
