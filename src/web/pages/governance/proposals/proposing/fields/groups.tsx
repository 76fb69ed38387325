// Inputs composed of other inputs. They preserve any values that the form does not show or the writer does not change.
import type { ComponentChildren } from 'preact';
import { EDIT, fieldPath, type Entry, type Input, type Sheet } from './sheet.ts';

export type Inputs<T> = { readonly [K in keyof T]?: Input<NonNullable<T[K]>> };
type Values = Readonly<Record<string, unknown>>;

interface EditButtonProps {
  readonly edit: readonly Entry[];
  readonly look?: string;
  readonly children: ComponentChildren;
}

/**
 * A button that edits the form, for example by adding a clause. The server applies the edit and shows the form again,
 * without saving anything.
 */
export const EditButton = ({ edit, look = 'as-link', children }: EditButtonProps) => (
  <button class={look} name={EDIT} value={String(new URLSearchParams(Object.fromEntries(edit)))} formnovalidate>
    {children}
  </button>
);

/** The indexes of a list's items, in order. */
const itemIndexesOf = (sheet: Sheet, at: string): number[] =>
  sheet
    .keysUnder(at)
    .filter((key) => /^(0|[1-9]\d{0,5})$/.test(key))
    .map(Number)
    .toSorted((a, b) => a - b);

/**
 * Combines several inputs into one input for an object.
 * @param rare rarely needed inputs, which stay collapsed unless one of them is filled in
 */
export function groupInput<T extends object>(
  sheet: Sheet,
  inputs: Inputs<NoInfer<T>>,
  rare?: { readonly label: string; readonly inputs: Inputs<NoInfer<T>> },
): Input<T> {
  const inputEntriesOf = (some: Inputs<T> = {}) => Object.entries(some as Readonly<Record<string, Input<unknown>>>);
  const all = [...inputEntriesOf(inputs), ...inputEntriesOf(rare?.inputs)];
  const renderInputs = (some: Inputs<T>, at: string, before?: T) =>
    inputEntriesOf(some).map(([key, input]) => input.show(fieldPath(at, key), (before as Values | undefined)?.[key]));
  // An empty list item also counts as used, because it must be filled in before the form can be submitted.
  const isUsed = (at: string): boolean =>
    sheet.isJustAdded(at) || !sheet.isBlank(at) || itemIndexesOf(sheet, at).length > 0;
  return {
    fill: (value, at) =>
      all.flatMap(([key, input]) => {
        const part = (value as Values)[key];
        return part === undefined ? [] : input.fill(part, fieldPath(at, key));
      }),
    read(at, before) {
      const value: Record<string, unknown> = { ...before };
      for (const [key, input] of all) {
        const name = fieldPath(at, key);
        const was = value[key];
        // Reading a field can round or reorder its value, so keep the original if the writer did not change it.
        if (was === undefined || !sheet.hasExactly(name, input.fill(was, name))) value[key] = input.read(name, was);
      }
      return Object.fromEntries(Object.entries(value).filter(([, part]) => part !== undefined)) as T;
    },
    show: (at, before) => (
      <>
        {renderInputs(inputs, at, before)}
        {rare && (
          <details class="rare" open={inputEntriesOf(rare.inputs).some(([key]) => isUsed(fieldPath(at, key)))}>
            <summary>{rare.label}</summary>
            {renderInputs(rare.inputs, at, before)}
          </details>
        )}
      </>
    ),
  };
}

/** Makes an input optional: it reads as undefined if all its fields are blank. */
export const optionalInput = <T,>(sheet: Sheet, input: Input<T>): Input<T> => ({
  ...input,
  read: (at, before) => (sheet.isBlank(at) ? undefined : input.read(at, before)),
});

/** Locks an input that already has a value. The value is submitted in hidden fields. */
export const lockedInput = <T,>(input: Input<T>): Input<T> => ({
  ...input,
  show: (at, before) =>
    before === undefined
      ? input.show(at)
      : input.fill(before, at).map(([name, value]) => <input type="hidden" name={name} value={value} />),
});

/** Chooses an input by the form's `kind` field. */
export function inputByKind<T extends { readonly kind: string }>(
  sheet: Sheet,
  label: string,
  inputs: { readonly [K in T['kind']]: () => Input<Extract<T, { kind: K }>> },
): Input<T> {
  const table = inputs as unknown as Readonly<Record<string, () => Input<T>>>;
  const selectedInputAt = (at: string, before?: T) => {
    const kind = sheet.get(fieldPath(at, 'kind'));
    const input = Object.hasOwn(table, kind) ? table[kind]?.() : undefined;
    return { kind, input, same: before?.kind === kind ? before : undefined };
  };
  return {
    fill: (value, at) => [[fieldPath(at, 'kind'), value.kind], ...(table[value.kind]?.().fill(value, at) ?? [])],
    read(at, before) {
      const { kind, input, same } = selectedInputAt(at, before);
      const value = input ? input.read(at, same) : sheet.addError(fieldPath(at, 'kind'), label, 'isIn');
      return value && { ...value, kind };
    },
    show(at, before) {
      const { kind, input, same } = selectedInputAt(at, before);
      return (
        <>
          <input type="hidden" name={fieldPath(at, 'kind')} value={kind} />
          {input?.show(at, same)}
        </>
      );
    },
  };
}

interface ListInputOptions<T> {
  readonly item: Input<T>;
  /** Wraps one item's fields in their markup. */
  readonly frame: (
    fields: ComponentChildren,
    item: { at: string; n: number; before: T | undefined },
  ) => ComponentChildren;
  /** Renders the control for adding an item. `next` is the prefix for the new item's field names. */
  readonly adding: (next: string, present: readonly string[]) => ComponentChildren;
  readonly remove: string;
  /** Items can be removed only while there are more than this many. */
  readonly fewest?: number;
}

/**
 * An input for a list of items. When an item is removed, the others keep their indexes, so that each can still be
 * matched with its value in the text being rewritten.
 */
export function listInput<T>(
  sheet: Sheet,
  { item, frame, adding, remove, fewest = 0 }: ListInputOptions<T>,
): Input<readonly T[]> {
  return {
    fill: (values, at) => values.flatMap((value, n) => item.fill(value, fieldPath(at, n))),
    read(at, before) {
      const values = itemIndexesOf(sheet, at).flatMap((n) => item.read(fieldPath(at, n), before?.[n]) ?? []);
      return values.length > 0 ? values : undefined;
    },
    show(at, before = []) {
      const present = itemIndexesOf(sheet, at);
      const next = Math.max(before.length, (present.at(-1) ?? -1) + 1);
      const renderItemFields = (n: number) => (
        <>
          {item.show(fieldPath(at, n), before[n])}
          {present.length > fewest && (
            <div class="acts">
              <EditButton edit={[['remove', fieldPath(at, n)]]}>{remove}</EditButton>
            </div>
          )}
        </>
      );
      return (
        <>
          {present.map((n, place) =>
            frame(renderItemFields(n), { at: fieldPath(at, n), n: place + 1, before: before[n] }),
          )}
          {adding(
            fieldPath(at, next),
            present.map((n) => fieldPath(at, n)),
          )}
        </>
      );
    },
  };
}

/** A fieldset with a heading. The heading gets the focus if an edit button has just added the field `first`. */
export const TitledFieldset = (part: { sheet: Sheet; first: string; title: string; children: ComponentChildren }) => (
  <fieldset class="part">
    <legend {...(part.sheet.isJustAdded(part.first) && { tabindex: -1, autofocus: true })}>{part.title}</legend>
    {part.children}
  </fieldset>
);
