// The page of a form that is derived from a command.
import type { ComponentChildren } from 'preact';
import type { Rejection } from '#kernel';
import { NameQuestion } from '../kit/name-question.tsx';
import { refusalText } from '../refused.tsx';
import { ConcurrentEditGuard, SavedValue } from '../kit/editing.tsx';
import { ErrorSummary, PostForm, validationProblemsOf } from '../kit/form.tsx';
import { Headline } from '../kit/headline.tsx';
import type { Named } from '../kit/members.ts';
import { PublicNote } from '../kit/public-note.tsx';
import { WithoutSignIn, type SignInNeed } from '../kit/without-sign-in.tsx';
import type { RefusedForm, Visit } from '../visit.ts';
import { isPartialList, isSearching, publicWhenOfAll, type FieldText, type FormField } from './fields.tsx';
import { rowErrorLabels } from './rows.tsx';

/** The thing that a form acts on, such as a proposal or a lot. */
export interface Subject {
  readonly title: string;
  readonly href: string;
  /** Shown above the fields. */
  readonly details?: ComponentChildren;
  /** Shown instead of the form if the reader cannot use it, such as who can. */
  readonly remedy?: ComponentChildren;
  /** True if what is typed about it stays with the members, although the command's texts are usually public. */
  readonly isForMembers?: boolean;
}

export interface FormText<Fields = Readonly<Record<string, FieldText>>> {
  readonly title: string;
  /** Fields appear in this order. */
  readonly fields: Fields;
  /** A sentence that tells the user what submitting the form will do. */
  readonly consequence: string;
  readonly submit: string;
}

/** One sentence, or a heading and what follows from it. */
export type Meaning = string | readonly string[];

interface Props {
  readonly visit: Visit;
  readonly subject: Subject;
  readonly text: FormText;
  readonly fields: readonly FormField[];
  readonly initial: Readonly<Record<string, unknown>>;
  /** The currently saved values, if the form edits existing data. */
  readonly saved?: Readonly<Record<string, unknown>> | undefined;
  readonly hidden: Readonly<Record<string, unknown>>;
  readonly picked: Readonly<Record<string, readonly Named[]>>;
  /** Why the reader cannot use the form. */
  readonly obstacle: Rejection | undefined;
  readonly needsSignIn?: SignInNeed | undefined;
  /** What the filled form means, for the sender to confirm. */
  readonly meaning?: Meaning | undefined;
  readonly hasPreview?: boolean;
  readonly preview?: ComponentChildren;
}

/** Hidden fields are posted under this name. */
export const HIDDEN = 'hidden';
export const PREVIEW_BUTTON = 'preview';

/** Carries the sentence that the sender has read. */
export const CONFIRMED = 'confirmed';

type Refused = Visit & { readonly refused: RefusedForm };

/** Whether a form has come back although nothing was wrong with it. */
export const isShownAgain = (visit: Visit): visit is Refused =>
  visit.refused?.rejection.name === 'MalformedRequest' &&
  !isSearching(visit) &&
  validationProblemsOf(visit).length === 0;

export const isPreviewing = (visit: Visit): visit is Refused =>
  isShownAgain(visit) && visit.refused.typed.has(PREVIEW_BUTTON);

function CommandFields({ visit, subject, text, fields, initial, hidden, picked }: Props) {
  const ofAll = subject.isForMembers ? undefined : publicWhenOfAll(fields);
  return (
    <>
      <PublicNote visit={visit} when={ofAll} />
      {Object.entries(hidden).map(([property, value]) => {
        const name = `${HIDDEN}.${property}:${typeof value}`;
        // When a rejected form is shown again, keep the hidden values that it was submitted with, such as the text's
        // revision. Otherwise resubmitting could approve a newer text that the user has not read.
        return <input type="hidden" name={name} value={visit.refused?.typed.get(name) ?? String(value ?? '')} />;
      })}
      {fields.map(({ Input, name, schema, required, publicWhen }) => {
        const { label, hint, options = {}, columns } = text.fields[name] as FieldText;
        // Skip an optional field with no options, such as materials while the catalogue is still empty.
        if (!required && picked[name]?.length === 0 && !isPartialList(visit, name, [])) return null;
        const isOptional = !required && schema.type !== 'boolean';
        return (
          <Input
            field={{
              visit,
              name,
              label: isOptional ? visit.words.form.optional({ label }) : label,
              hint,
              required,
              publicWhen: ofAll || subject.isForMembers ? undefined : publicWhen,
            }}
            schema={schema}
            initial={initial[name]}
            columns={columns}
            options={picked[name] ?? Object.entries(options).map(([id, shown]) => ({ id, name: shown }))}
          />
        );
      })}
    </>
  );
}

function SavedValues({ visit, text, fields, picked, saved }: Props) {
  if (!saved) return null;
  function formatSavedValue({ name, inWords }: FormField, value: unknown): string | undefined {
    if (inWords && value !== undefined) return inWords(value, visit);
    if (Array.isArray(value)) return visit.say.list(value.map((id: string) => visit.name(id)));
    return picked[name]?.find(({ id }) => id === value)?.name ?? (value as string | undefined);
  }
  return (
    <ConcurrentEditGuard visit={visit} saved={saved}>
      {fields.map((field) => (
        <SavedValue
          label={(text.fields[field.name] as FieldText).label}
          text={formatSavedValue(field, saved[field.name])}
        />
      ))}
    </ConcurrentEditGuard>
  );
}

export function FormPage(props: Props) {
  const { visit, subject, text, obstacle, preview, meaning } = props;
  const labels = Object.entries(text.fields).flatMap(([name, { label, columns }]) => [
    ...rowErrorLabels(visit, name, columns),
    [name, label],
    [`${name}.amount`, label],
  ]);
  const form = (
    <div class="slim" id={preview ? 'form' : undefined}>
      <p class="when">
        <a href={subject.href}>{subject.title}</a>
      </p>
      <Headline detail={obstacle && refusalText(visit, obstacle)}>
        <b>{text.title}</b>
      </Headline>
      {obstacle && subject.remedy}
      {!obstacle && (
        <PostForm action={visit.path}>
          {/* The Enter key triggers the first button. This hidden one submits the form, rather than a list's Search. */}
          {Object.entries(props.picked).some(([name, options]) => isPartialList(visit, name, options)) && (
            <button class="unseen" tabindex={-1} aria-hidden="true" />
          )}
          {!isSearching(visit) && !preview && !meaning && (
            <ErrorSummary visit={visit} labels={Object.fromEntries(labels)} />
          )}
          {meaning && (
            <div class="yours" role="status">
              <input type="hidden" name={CONFIRMED} value={[meaning].flat().join(' ')} />
              {[meaning].flat().map((text, index) => (index === 0 ? <h2>{text}</h2> : <p>{text}</p>))}
              <p>{visit.words.form.confirm.note}</p>
              <div class="acts">
                <button class="btn">{visit.words.form.confirm.act}</button>
              </div>
            </div>
          )}
          {subject.details}
          <SavedValues {...props} />
          <CommandFields {...props} />
          <NameQuestion visit={visit} />
          {props.needsSignIn && <WithoutSignIn visit={visit} need={props.needsSignIn} />}
          <p class="consequence">{text.consequence}</p>
          <div class="acts">
            <button class="btn">{text.submit}</button>
            {props.hasPreview && (
              <button class="btn line" name={PREVIEW_BUTTON}>
                {visit.words.form.preview.show}
              </button>
            )}
            <a href={subject.href}>{visit.words.form.cancel}</a>
          </div>
        </PostForm>
      )}
    </div>
  );
  if (!preview) return form;
  return (
    <>
      <p class="yours" role="status">
        {visit.words.form.preview.note} <a href="#form">{visit.words.form.preview.toForm}</a>
      </p>
      {preview}
      <div class="no-print">{form}</div>
    </>
  );
}
