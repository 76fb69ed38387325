// The kinds of form field that a command's properties map to, and how each is rendered and parsed.
import type { VNode } from 'preact';
import { ApiSchemas, edgeRejections, type JsonSchema } from '#http';
import { instantOf, UNITS, type Quantity } from '#kernel';
import { publicWhenOf, type PublicWhen } from '#validation';
import {
  type AmountRules,
  formatExactNumber,
  readAmount,
  rulesOfUnit,
  toAmountField,
  unitName,
} from '../kit/amount.tsx';
import { Checkbox, Field, FieldGroup, Radios, Select } from '../kit/form.tsx';
import { MAX_LISTED, type Named } from '../kit/members.ts';
import { parseAmount } from '../kit/typed-amount.ts';
import { parseLocalTime } from '../formats.ts';
import type { Visit } from '../visit.ts';

export interface FieldText {
  readonly label: string;
  readonly hint?: string;
  readonly options?: Readonly<Record<string, string>>;
  /** For a list of objects: the fields of each row. */
  readonly columns?: Readonly<Record<string, FieldText>>;
}

export type TypedValues = ReadonlyMap<string, string>;

export interface InputProps {
  readonly field: {
    visit: Visit;
    name: string;
    label: string;
    hint: string | undefined;
    required: boolean;
    publicWhen?: PublicWhen | undefined;
  };
  readonly schema: JsonSchema;
  readonly initial: unknown;
  readonly options: readonly Named[];
  readonly columns?: FieldText['columns'];
}

export interface FieldKind {
  readonly Input: (props: InputProps) => VNode;
  /** Passes unparsable text on unchanged, so that the command's validation reports it. */
  readonly read: (typed: TypedValues, name: string, visit: Visit) => unknown;
  /** Formats a saved value for display. Omit it if the raw value will do. */
  readonly inWords?: (value: unknown, visit: Visit) => string;
}

export interface FormField extends FieldKind {
  readonly name: string;
  readonly schema: JsonSchema;
  readonly required: boolean;
  readonly publicWhen: PublicWhen | undefined;
}

const MAX_LINE_LENGTH = 300;
const MAX_RADIOS = 8;
/** The pattern of `@IsText`. */
const NOT_BLANK = String.raw`\S`;

/** Wraps a parser so that a blank field is read as undefined. */
const createTextReader =
  (parse: (text: string, visit: Visit) => unknown): FieldKind['read'] =>
  (typed, name, visit) => {
    const text = typed.get(name);
    return text?.trim() ? (parse(text, visit) ?? text) : undefined;
  };

/** A boolean as two radio buttons, with the one for false chosen. It is asked only if `initial` is set. */
export const eitherOrKind = (labels: (words: Visit['words']) => [ifFalse: string, ifTrue: string]): FieldKind => ({
  Input({ field, initial }) {
    const [ifFalse, ifTrue] = labels(field.visit.words);
    const options = [['false', ifFalse] as const, ['true', ifTrue] as const];
    return initial === undefined ? <></> : <Radios {...field} value="false" options={options} />;
  },
  read: (typed, name) => typed.get(name) === 'true',
});

const textKind: FieldKind = {
  // No maxlength: browsers would silently cut pasted text.
  Input: ({ field, schema, initial }) => (
    <Field
      {...field}
      value={initial?.toString()}
      {...(Number(schema['maxLength']) > MAX_LINE_LENGTH ? { rows: 5 } : {})}
    />
  ),
  read: createTextReader((typed) => typed.replaceAll('\r\n', '\n')),
};

const integerKind: FieldKind = {
  Input: ({ field, initial }) => <Field {...field} value={initial?.toString()} inputMode="numeric" />,
  read: createTextReader((typed, { say }) => Number(parseAmount(typed, say.language))),
};

const booleanKind: FieldKind = {
  Input: ({ field, initial }) => <Checkbox {...field} checked={initial === true} />,
  read: (typed, name) => typed.has(name),
};

/** A checkbox that is shown only if `initial` is set. */
export const offeredCheckboxKind: FieldKind = {
  ...booleanKind,
  Input: (props) => (props.initial === undefined ? <></> : <booleanKind.Input {...props} />),
};

const localTimeKind: FieldKind = {
  Input: ({ field, initial }) => (
    <Field {...field} type="datetime-local" value={typeof initial === 'string' ? field.visit.say.local(initial) : ''} />
  ),
  read: createTextReader((typed, { say }) => {
    const ms = parseLocalTime(typed, say.timeZone);
    return ms === undefined ? undefined : instantOf(ms);
  }),
  inWords: (value, { say }) => say.moment(String(value)),
};

/** For a text that may be long but is one line, such as a place. */
export const lineKind: FieldKind = {
  Input: ({ field, initial }) => <Field {...field} value={initial?.toString()} />,
  read: textKind.read,
};

export const dayKind: FieldKind = {
  Input: ({ field, initial }) => <Field {...field} type="date" value={initial?.toString()} />,
  read: textKind.read,
};

/** @throws Rejection MalformedRequest, if the amount can be read in two ways */
function readAmountField(typed: TypedValues, name: string, visit: Visit, rules: AmountRules = {}): string | undefined {
  const text = typed.get(name)?.trim();
  const amount = text ? readAmount(visit, name, text, rules) : undefined;
  if (typeof amount !== 'object') return amount;
  if (amount.question) throw edgeRejections.MalformedRequest({ problems: [amount] });
  return text;
}

/** For an exact number without a unit to choose. */
export const decimalKind: FieldKind = {
  Input: ({ field, initial }) => (
    <Field
      {...field}
      value={typeof initial === 'string' ? toAmountField(field.visit, initial) : ''}
      inputMode="decimal"
    />
  ),
  read: readAmountField,
  inWords: (value, visit) => formatExactNumber(visit, String(value)),
};

const quantityKind: FieldKind = {
  Input({ field, initial }) {
    const { visit, name } = field;
    const { amount, unit }: Partial<Quantity> = initial ?? {};
    const units = UNITS.map((one) => [one, unitName(visit, one)] as const);
    return (
      <>
        <Field {...field} name={`${name}.amount`} value={amount && toAmountField(visit, amount)} inputMode="decimal" />
        <Select visit={visit} name={`${name}.unit`} label={visit.words.form.unit} value={unit} options={units} />
      </>
    );
  },
  read(typed, name, visit) {
    const unit = UNITS.find((one) => one === typed.get(`${name}.unit`));
    const amount = readAmountField(typed, `${name}.amount`, visit, unit && rulesOfUnit(visit, unit));
    return amount === undefined ? undefined : { amount, unit };
  },
};

/** The name of the Search button under a list of options. Its value is the field's name. */
export const SEARCH_BUTTON = 'find';

export const isSearching = ({ refused }: Visit): boolean => refused?.typed.has(SEARCH_BUTTON) ?? false;

export const searchTermOf = ({ refused }: Visit, name: string): string | undefined =>
  refused?.typed.get(`${name}-search`)?.trim() || undefined;

/** Whether a list of options is incomplete: cut off at the size limit, or filtered by a search. */
export const isPartialList = (visit: Visit, name: string, options: readonly Named[]): boolean =>
  options.length >= MAX_LISTED || searchTermOf(visit, name) !== undefined;

/** Adds already selected people back to a partial list of options. */
function withSelectedOptions({ field, options }: InputProps, chosen: readonly string[]): readonly Named[] {
  const missing = isPartialList(field.visit, field.name, options)
    ? chosen.filter((id) => !options.some((one) => one.id === id))
    : [];
  return [...missing.map((id) => ({ id, name: field.visit.name(id) })), ...options];
}

function OptionSearch({ field: { visit, name }, options }: InputProps) {
  if (!isPartialList(visit, name, options)) return null;
  const { search, find } = visit.words.form;
  return (
    <>
      <Field
        visit={visit}
        name={`${name}-search`}
        type="search"
        label={search}
        autofocus={visit.refused?.typed.get(SEARCH_BUTTON) === name}
      />
      <div class="acts">
        <button class="btn line" name={SEARCH_BUTTON} value={name} formnovalidate>
          {find}
        </button>
      </div>
    </>
  );
}

const singleChoiceKind: FieldKind = {
  Input(props) {
    const { field, initial } = props;
    const { choose, none } = field.visit.words.form;
    const chosen = field.visit.refused?.typed.get(field.name) ?? initial?.toString();
    const options = withSelectedOptions(props, chosen ? [chosen] : []).map(({ id, name }) => [id, name] as const);
    const isShort = field.required && options.length <= MAX_RADIOS;
    return (
      <>
        {isShort ? (
          <Radios {...field} value={initial?.toString()} options={options} />
        ) : (
          <Select {...field} value={initial?.toString()} options={[['', field.required ? choose : none], ...options]} />
        )}
        <OptionSearch {...props} />
      </>
    );
  },
  read: textKind.read,
};

const readTickedIds = (typed: TypedValues, name: string): string[] =>
  [...typed.keys()].filter((key) => key.startsWith(`${name}.`)).map((key) => key.slice(name.length + 1));

const multipleChoiceKind: FieldKind = {
  Input(props) {
    const { field, initial } = props;
    const { visit } = field;
    const chosen = visit.refused ? readTickedIds(visit.refused.typed, field.name) : [initial ?? []].flat().map(String);
    return (
      <FieldGroup {...field}>
        <OptionSearch {...props} />
        {withSelectedOptions(props, chosen).map(({ id, name }) => (
          <Checkbox visit={visit} name={`${field.name}.${id}`} label={name} checked={chosen.includes(id)} />
        ))}
      </FieldGroup>
    );
  },
  read: readTickedIds,
};

function fieldKindForSchema(schema: JsonSchema, hasPicker: boolean): FieldKind | undefined {
  if (schema.type === 'array') return hasPicker || schema.items?.enum ? multipleChoiceKind : undefined;
  if (hasPicker || (schema.type === 'string' && schema.enum)) return singleChoiceKind;
  if (schema.$ref?.endsWith('/StatedQuantity')) return quantityKind;
  if (schema['format'] === 'date-time') return localTimeKind;
  if (schema.type === 'boolean') return booleanKind;
  if (schema.type === 'integer') return integerKind;
  // A string with a uuid format or a pattern is an id, a code or a hash. People are never asked to type those, so it
  // gets no text field.
  const isFreeText = schema['format'] !== 'uuid' && (schema['pattern'] ?? NOT_BLANK) === NOT_BLANK;
  return schema.type === 'string' && isFreeText ? textKind : undefined;
}

/** @throws Error at startup if a property matches no field kind */
export function deriveFormFields(
  command: new () => object,
  names: readonly string[],
  picked: readonly string[],
  own: Readonly<Record<string, FieldKind | undefined>> = {},
): FormField[] {
  const { properties = {}, required = [] } = new ApiSchemas().schemaFromClass(command);
  return names.map((name) => {
    const schema = properties[name] ?? {};
    const kind = own[name] ?? fieldKindForSchema(schema, picked.includes(name));
    if (!kind)
      throw new Error(`No form field fits ${command.name}.${name}: give it a picker, or write the form by hand`);
    return { ...kind, name, schema, required: required.includes(name), publicWhen: publicWhenOf(command, name) };
  });
}

/** If a form has several fields for text, and all are public alike, it says so only once. */
export function publicWhenOfAll(fields: readonly FormField[]): PublicWhen | undefined {
  const [first, ...others] = fields.filter(({ Input, publicWhen }) => Input === textKind.Input || publicWhen);
  return others.length > 0 && others.every(({ publicWhen }) => publicWhen === first?.publicWhen)
    ? first?.publicWhen
    : undefined;
}

/** Parses the form's input into the command's properties, omitting optional fields that were left empty. */
export function readFields(fields: readonly FormField[], typed: TypedValues, visit: Visit): Record<string, unknown> {
  const entries = fields.flatMap(({ name, read, required }) => {
    const value = read(typed, name, visit);
    const isEmpty = value === undefined || (!required && Array.isArray(value) && value.length === 0);
    return isEmpty ? [] : [[name, value] as const];
  });
  return Object.fromEntries(entries);
}
