// A form field for a list of objects, with one group of inputs per row. CSS alone reveals the next empty row.
import { Checkbox, FieldGroup, validationProblemsOf } from '../kit/form.tsx';
import type { Visit } from '../visit.ts';
import {
  deriveFormFields,
  type FieldText,
  type FormField,
  type InputProps,
  type FieldKind,
  type TypedValues,
} from './fields.tsx';

type Row = Readonly<Record<string, unknown>>;

/** How many rows can be added before the form has to be saved. */
const SPARE_ROWS = 20;

const isChoice = ({ schema }: FormField): boolean => schema.enum !== undefined;

/** The indexes of rows that are filled in and not removed. Choice fields are ignored: they always have a value. */
function filledRowIndexes(typed: TypedValues, name: string, columns: readonly FormField[]): string[] {
  const indexes = [...typed].flatMap(([key, text]) => {
    const [list, index = '', column] = key.split('.');
    const isTyped = list === name && text.trim() !== '' && columns.some((one) => one.name === column && !isChoice(one));
    return isTyped ? [index] : [];
  });
  return [...new Set(indexes)].filter((index) => !typed.has(`${name}.${index}.drop`));
}

/**
 * Removes empty rows from a rejected form's input and renumbers the rest. The command was built without those rows, so
 * this keeps each error next to the right field.
 */
function withoutEmptyRows(visit: Visit, name: string, filled: readonly string[]): Visit {
  if (!visit.refused) return visit;
  const typed = [...visit.refused.typed].flatMap(([key, text]): [string, string][] => {
    const [list, index = '', column] = key.split('.');
    return list === name && filled.includes(index) ? [[`${name}.${filled.indexOf(index)}.${column}`, text]] : [];
  });
  return Object.create(visit, { refused: { value: { ...visit.refused, typed: new Map(typed) } } }) as Visit;
}

/** Labels for the validation errors in a list's rows, each with its row number. */
export function rowErrorLabels(visit: Visit, name: string, columns: FieldText['columns'] = {}): string[][] {
  return validationProblemsOf(visit).flatMap(({ property }) => {
    const [list, index, column = ''] = property.split('.');
    const label = list === name ? columns[column]?.label : undefined;
    return label === undefined ? [] : [[property, `${label} (${Number(index) + 1})`]];
  });
}

interface RowProps {
  readonly visit: Visit;
  readonly prefix: string;
  readonly fields: readonly FormField[];
  readonly texts: NonNullable<FieldText['columns']>;
  readonly values: Row | undefined;
}

function RowInputs({ visit, prefix, fields, texts, values }: RowProps) {
  // The first text field gets a blank placeholder, so that the stylesheet can use `:placeholder-shown` to detect an
  // empty row.
  const lead = fields.find((one) => !isChoice(one));
  return fields.map((column) => {
    const { Input, name, schema, required } = column;
    const { label, hint, options = {} } = texts[name] as FieldText;
    const field = {
      visit,
      name: `${prefix}.${name}`,
      label: required || schema.type === 'boolean' ? label : visit.words.form.optional({ label }),
      hint,
      required: isChoice(column),
      ...(column === lead && { placeholder: ' ' }),
    };
    const choices = Object.entries(options).map(([id, shown]) => ({ id, name: shown }));
    return <Input field={field} schema={schema} initial={values?.[name] ?? choices[0]?.id} options={choices} />;
  });
}

/**
 * Creates the field kind for a list of objects.
 * @param names the properties that people fill in; their labels are the field's `columns`
 * @param key a numeric property that identifies a saved row, sent back in a hidden field
 */
export function objectListKind<R extends object>(
  row: new () => R,
  names: readonly (keyof R & string)[],
  key?: keyof R & string,
): FieldKind {
  const fields = deriveFormFields(row, names, []);
  const all = key === undefined ? fields : [...fields, ...deriveFormFields(row, [key], [])];

  function Input({ field, schema, initial, columns = {} }: InputProps) {
    const filled = field.visit.refused && filledRowIndexes(field.visit.refused.typed, field.name, fields);
    const visit = withoutEmptyRows(field.visit, field.name, filled ?? []);
    const saved = filled ? [] : ((initial ?? []) as readonly Row[]);
    const used = filled?.length ?? saved.length;
    const length = Math.max(used, Math.min(used + SPARE_ROWS, Number(schema['maxItems'])));
    return (
      <FieldGroup {...field}>
        {Array.from({ length }, (_, index) => {
          const prefix = `${field.name}.${index}`;
          const id = key && (visit.refused?.typed.get(`${prefix}.${key}`) ?? saved[index]?.[key]);
          return (
            <div class={index < used ? 'list-row' : 'list-row spare'}>
              {id !== undefined && <input type="hidden" name={`${prefix}.${key}`} value={String(id)} />}
              <RowInputs visit={visit} prefix={prefix} fields={fields} texts={columns} values={saved[index]} />
              {index < used && (
                <Checkbox visit={visit} name={`${prefix}.drop`} label={visit.words.form.dropRow} checked={false} />
              )}
            </div>
          );
        })}
      </FieldGroup>
    );
  }

  const read: FieldKind['read'] = (typed, name, visit) => {
    const rows = filledRowIndexes(typed, name, fields).map((index) =>
      Object.fromEntries(all.map((one) => [one.name, one.read(typed, `${name}.${index}.${one.name}`, visit)])),
    );
    return rows.length > 0 ? rows : undefined;
  };

  const formatRow = (values: Row, visit: Visit): string =>
    fields
      .filter((one) => !isChoice(one) && values[one.name] !== undefined)
      .map(({ name, inWords }) => inWords?.(values[name], visit) ?? String(values[name]))
      .join(' · ');

  return { Input, read, inWords: (rows, visit) => (rows as Row[]).map((one) => formatRow(one, visit)).join('\n') };
}
