// Inputs that are made of other inputs. They keep whatever the form does not show, and whatever the writer leaves alone.
import type { ComponentChildren } from 'preact';
import { EDIT, join, type Entry, type Input, type Sheet } from './sheet.ts';

export type Inputs<T> = { readonly [K in keyof T]?: Input<NonNullable<T[K]>> };
type Values = Readonly<Record<string, unknown>>;

interface Editing {
  readonly edit: readonly Entry[];
  readonly look?: string;
  readonly children: ComponentChildren;
}

/** Sends the form, to get it back with this edit. */
export const EditButton = ({ edit, look = 'as-link', children }: Editing) => (
  <button class={look} name={EDIT} value={String(new URLSearchParams(Object.fromEntries(edit)))} formnovalidate>
    {children}
  </button>
);

/** The numbers of a list's items. */
const numbersUnder = (sheet: Sheet, at: string): number[] =>
  sheet
    .keysUnder(at)
    .filter((key) => /^(0|[1-9]\d{0,5})$/.test(key))
    .map(Number)
    .toSorted((a, b) => a - b);

/** @param rare inputs that few people need: they stay folded away until one of them is filled in */
export function group<T extends object>(
  sheet: Sheet,
  inputs: Inputs<NoInfer<T>>,
  rare?: { readonly label: string; readonly inputs: Inputs<NoInfer<T>> },
): Input<T> {
  const listed = (some: Inputs<T> = {}) => Object.entries(some as Readonly<Record<string, Input<unknown>>>);
  const all = [...listed(inputs), ...listed(rare?.inputs)];
  const shown = (some: Inputs<T>, at: string, before?: T) =>
    listed(some).map(([key, input]) => input.show(join(at, key), (before as Values | undefined)?.[key]));
  // An item of a list counts while it is empty too: the form cannot be sent before it is filled in.
  const isUsed = (at: string): boolean =>
    sheet.isJustAdded(at) || !sheet.isBlank(at) || numbersUnder(sheet, at).length > 0;
  return {
    fill: (value, at) =>
      all.flatMap(([key, input]) => {
        const part = (value as Values)[key];
        return part === undefined ? [] : input.fill(part, join(at, key));
      }),
    read(at, before) {
      const value: Record<string, unknown> = { ...before };
      for (const [key, input] of all) {
        const [name, was] = [join(at, key), value[key]];
        // Fields round and reorder. A value that was left alone must stay exactly as it is.
        if (was === undefined || !sheet.holds(name, input.fill(was, name))) value[key] = input.read(name, was);
      }
      return Object.fromEntries(Object.entries(value).filter(([, part]) => part !== undefined)) as T;
    },
    show: (at, before) => (
      <>
        {shown(inputs, at, before)}
        {rare && (
          <details class="rare" open={listed(rare.inputs).some(([key]) => isUsed(join(at, key)))}>
            <summary>{rare.label}</summary>
            {shown(rare.inputs, at, before)}
          </details>
        )}
      </>
    ),
  };
}

/** An input that may be left empty as a whole. */
export const unlessBlank = <T,>(sheet: Sheet, input: Input<T>): Input<T> => ({
  ...input,
  read: (at, before) => (sheet.isBlank(at) ? undefined : input.read(at, before)),
});

/** An input whose earlier value is sent along unseen. */
export const fixed = <T,>(input: Input<T>): Input<T> => ({
  ...input,
  show: (at, before) =>
    before === undefined
      ? input.show(at)
      : input.fill(before, at).map(([name, value]) => <input type="hidden" name={name} value={value} />),
});

/** The inputs for whichever kind the form names. */
export function byKind<T extends { readonly kind: string }>(
  sheet: Sheet,
  label: string,
  inputs: { readonly [K in T['kind']]: () => Input<Extract<T, { kind: K }>> },
): Input<T> {
  const table = inputs as unknown as Readonly<Record<string, () => Input<T>>>;
  const chosen = (at: string, before?: T) => {
    const kind = sheet.get(join(at, 'kind'));
    const input = Object.hasOwn(table, kind) ? table[kind]?.() : undefined;
    return { kind, input, same: before?.kind === kind ? before : undefined };
  };
  return {
    fill: (value, at) => [[join(at, 'kind'), value.kind], ...(table[value.kind]?.().fill(value, at) ?? [])],
    read(at, before) {
      const { kind, input, same } = chosen(at, before);
      const value = input ? input.read(at, same) : sheet.fault(join(at, 'kind'), label, 'isIn');
      return value && { ...value, kind };
    },
    show(at, before) {
      const { kind, input, same } = chosen(at, before);
      return (
        <>
          <input type="hidden" name={join(at, 'kind')} value={kind} />
          {input?.show(at, same)}
        </>
      );
    },
  };
}

interface Listing<T> {
  readonly item: Input<T>;
  /** Puts one item's fields on the page. */
  readonly frame: (
    fields: ComponentChildren,
    item: { at: string; n: number; before: T | undefined },
  ) => ComponentChildren;
  /** Offers to add an item, whose fields would be named `next`. */
  readonly adding: (next: string, present: readonly string[]) => ComponentChildren;
  readonly remove: string;
  /** An item can be removed while there are more than this. */
  readonly fewest?: number;
}

/** Items keep their numbers when one is removed. That is how each finds its value in the earlier text. */
export function list<T>(sheet: Sheet, { item, frame, adding, remove, fewest = 0 }: Listing<T>): Input<readonly T[]> {
  return {
    fill: (values, at) => values.flatMap((value, n) => item.fill(value, join(at, n))),
    read(at, before) {
      const values = numbersUnder(sheet, at).flatMap((n) => item.read(join(at, n), before?.[n]) ?? []);
      return values.length > 0 ? values : undefined;
    },
    show(at, before = []) {
      const present = numbersUnder(sheet, at);
      const next = Math.max(before.length, (present.at(-1) ?? -1) + 1);
      const fieldsOf = (n: number) => (
        <>
          {item.show(join(at, n), before[n])}
          {present.length > fewest && (
            <div class="acts">
              <EditButton edit={[['remove', join(at, n)]]}>{remove}</EditButton>
            </div>
          )}
        </>
      );
      return (
        <>
          {present.map((n, place) => frame(fieldsOf(n), { at: join(at, n), n: place + 1, before: before[n] }))}
          {adding(
            join(at, next),
            present.map((n) => join(at, n)),
          )}
        </>
      );
    },
  };
}

/** Fields under a heading, which gets the focus when a button has just added the field `first`. */
export const Part = (part: { sheet: Sheet; first: string; title: string; children: ComponentChildren }) => (
  <fieldset class="part">
    <legend {...(part.sheet.isJustAdded(part.first) && { tabindex: -1, autofocus: true })}>{part.title}</legend>
    {part.children}
  </fieldset>
);
