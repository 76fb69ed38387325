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

/** Submits the form only to get it back with this edit applied. */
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

/** @param rare rarely needed inputs, which stay collapsed unless one of them is filled in */
export function groupInput<T extends object>(
  sheet: Sheet,
  inputs: Inputs<NoInfer<T>>,
  rare?: { readonly label: string; readonly inputs: Inputs<NoInfer<T>> },
): Input<T> {
  const listed = (some: Inputs<T> = {}) => Object.entries(some as Readonly<Record<string, Input<unknown>>>);
  const all = [...listed(inputs), ...listed(rare?.inputs)];
  const shown = (some: Inputs<T>, at: string, before?: T) =>
    listed(some).map(([key, input]) => input.show(fieldPath(at, key), (before as Values | undefined)?.[key]));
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
        const [name, was] = [fieldPath(at, key), value[key]];
        // Reading a field can round or reorder its value, so keep the original if the writer did not change it.
        if (was === undefined || !sheet.hasExactly(name, input.fill(was, name))) value[key] = input.read(name, was);
      }
      return Object.fromEntries(Object.entries(value).filter(([, part]) => part !== undefined)) as T;
    },
    show: (at, before) => (
      <>
        {shown(inputs, at, before)}
        {rare && (
          <details class="rare" open={listed(rare.inputs).some(([key]) => isUsed(fieldPath(at, key)))}>
            <summary>{rare.label}</summary>
            {shown(rare.inputs, at, before)}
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
  const chosen = (at: string, before?: T) => {
    const kind = sheet.get(fieldPath(at, 'kind'));
    const input = Object.hasOwn(table, kind) ? table[kind]?.() : undefined;
    return { kind, input, same: before?.kind === kind ? before : undefined };
  };
  return {
    fill: (value, at) => [[fieldPath(at, 'kind'), value.kind], ...(table[value.kind]?.().fill(value, at) ?? [])],
    read(at, before) {
      const { kind, input, same } = chosen(at, before);
      const value = input ? input.read(at, same) : sheet.addError(fieldPath(at, 'kind'), label, 'isIn');
      return value && { ...value, kind };
    },
    show(at, before) {
      const { kind, input, same } = chosen(at, before);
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

/** Items keep their indexes when one is removed, so that each still matches its value in the earlier text. */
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
      const fieldsOf = (n: number) => (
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
          {present.map((n, place) => frame(fieldsOf(n), { at: fieldPath(at, n), n: place + 1, before: before[n] }))}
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
