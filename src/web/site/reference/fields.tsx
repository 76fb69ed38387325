// Shows a JSON schema as a list of fields, each with its type, its limits and the fields inside it.
import type { VNode } from 'preact';
import type { Schema } from '#engine/http/openapi';
import { typeHref } from './reference.ts';
import type { Parameter } from './routes.ts';
import { referencedName, unfoldedName } from './schemas.ts';

/** Which fields get a mark. A sender looks for the required ones, and a reader for those that may be missing. */
type Mark = 'required' | 'optional';

/** Keywords that have their own layout. Any other keyword is listed as a limit, so that none is lost. */
const LAID_OUT = new Set([
  '$ref',
  'unfolded',
  'type',
  'format',
  'contentMediaType',
  'const',
  'description',
  'properties',
  'required',
  'additionalProperties',
  'items',
  'prefixItems',
  'enum',
  'oneOf',
  'anyOf',
  'allOf',
  'discriminator',
]);

const NOT_BLANK = '\\S';

const LIMITS: Readonly<Record<string, (value: string) => string>> = {
  minimum: (value) => `at least ${value}`,
  maximum: (value) => `at most ${value}`,
  exclusiveMinimum: (value) => `more than ${value}`,
  minLength: (value) => (value === '1' ? 'not empty' : `at least ${value} characters`),
  maxLength: (value) => `up to ${value} characters`,
  minItems: (value) => (value === '1' ? 'not empty' : `at least ${value} items`),
  maxItems: (value) => `up to ${value} items`,
  multipleOf: (value) => `a multiple of ${value}`,
  uniqueItems: () => 'no item twice',
  pattern: (value) => (value === NOT_BLANK ? 'not blank' : `matches \`${value}\``),
};

const Code = ({ text }: { readonly text: string }) =>
  /^\/docs(\/[\w#.-]+)?$/.test(text) ? <a href={text}>{text}</a> : <code>{text}</code>;

/** Renders text, turning backquoted parts into code, or into a link if they are a page of the reference. */
export const TextWithInlineCode = ({ text }: { readonly text: string }) => (
  <>{text.split('`').map((part, index) => (index % 2 ? <Code text={part} /> : part))}</>
);

const joined = (parts: readonly VNode[], separator: string) =>
  parts.flatMap((part, at) => (at ? [separator, part] : part));

const alternativesOf = ({ oneOf, anyOf }: Schema): readonly Schema[] => oneOf ?? anyOf ?? [];

/** A type in a few words, such as "list of Clause". */
export function TypeName({ schema }: { readonly schema: Schema }): VNode {
  const { items, additionalProperties: values, type, format, allOf } = schema;
  const linked = referencedName(schema);
  if (linked !== undefined) return <a href={typeHref(linked)}>{linked}</a>;
  const name = unfoldedName(schema);
  if (name !== undefined) return <>{name}</>;
  if ('const' in schema) return <code>{JSON.stringify(schema['const'])}</code>;
  if ('contentMediaType' in schema) return <>a file’s bytes</>;
  if (schema.prefixItems)
    return (
      <>
        [
        {joined(
          schema.prefixItems.map((part) => <TypeName schema={part} />),
          ', ',
        )}
        ]
      </>
    );
  const inner = items ?? (typeof values === 'object' ? values : undefined);
  if (inner)
    return (
      <>
        {items ? 'list' : 'map'} of <TypeName schema={inner} />
        {[type].flat().includes('null') && ', or null'}
      </>
    );
  const parts = (allOf ?? alternativesOf(schema)).map((part) => <TypeName schema={part} />);
  if (parts.length > 0) return <>{joined(parts, allOf ? ' and ' : ' or ')}</>;
  const words = [type ?? (schema.enum ? typeof schema.enum[0] : 'any value')].flat().join(' or ');
  return <>{typeof format === 'string' ? `${words} (${format})` : words}</>;
}

function toText(value: unknown): string {
  if (typeof value === 'number' && Number.isInteger(value)) return value.toLocaleString('en');
  return typeof value === 'string' ? value : JSON.stringify(value);
}

function limitsOf(schema: Schema): string {
  const values = schema.enum?.map((value) => `\`${String(value)}\``).join(', ');
  const limits = Object.entries(schema)
    .filter(([keyword, value]) => !LAID_OUT.has(keyword) && value !== Number.MAX_SAFE_INTEGER)
    .filter(([keyword, value]) => !(keyword === 'minLength' && value === 1 && schema['pattern'] === NOT_BLANK))
    .toSorted(([a], [b]) => Object.keys(LIMITS).indexOf(a) - Object.keys(LIMITS).indexOf(b))
    .map(([keyword, value]) => LIMITS[keyword]?.(toText(value)) ?? `${keyword} \`${toText(value)}\``);
  return [...(values ? [schema.enum?.length === 1 ? `always ${values}` : `one of ${values}`] : []), ...limits].join(
    ' · ',
  );
}

/** All that `TypeName` leaves out: the description, the limits and the fields. */
export function Shape({ schema, mark }: { readonly schema: Schema; readonly mark: Mark }): VNode {
  const { description, items, additionalProperties: values, required, allOf = [] } = schema;
  const comesFirst = (name: string): number => Number(mark === 'required' && required?.includes(name) === true);
  const properties = Object.entries(schema.properties ?? {}).toSorted(([a], [b]) => comesFirst(b) - comesFirst(a));
  const limits = limitsOf(schema);
  const inner = [items ?? [], schema.prefixItems ?? [], typeof values === 'object' ? values : [], allOf].flat();
  return (
    <>
      {unfoldedName(schema) && !schema.properties && (
        <p class="api-limits">
          <TypeName schema={{ ...schema, unfolded: undefined }} />
        </p>
      )}
      {description && (
        <p>
          <TextWithInlineCode text={description} />
        </p>
      )}
      {limits && (
        <p class="api-limits">
          <TextWithInlineCode text={limits} />
        </p>
      )}
      {inner.map((part) => (
        <Shape schema={part} mark={mark} />
      ))}
      {properties.length > 0 && (
        <dl class="api-fields">
          {properties.map(([name, field]) => (
            <Field name={name} schema={field} mark={mark} isRequired={required?.includes(name) === true} />
          ))}
        </dl>
      )}
      {alternativesOf(schema).map((part, at) => (
        <>
          {part.properties && <p class="api-limits">{at === 0 ? 'either' : 'or'}</p>}
          <Shape schema={part} mark={mark} />
        </>
      ))}
    </>
  );
}

interface FieldProps {
  readonly name: string;
  readonly schema: Schema;
  readonly mark: Mark;
  readonly isRequired: boolean;
  /** Where a parameter goes: in the path, the query or a header. */
  readonly place?: string;
  readonly id?: string | undefined;
}

export const Field = ({ name, schema, mark, isRequired, place, id }: FieldProps) => (
  <div id={id}>
    <dt>
      <code>{name}</code>{' '}
      <span>
        <TypeName schema={schema} />
        {place && ` · ${place}`}
        {mark === 'optional' && !isRequired && ' · optional'}
      </span>{' '}
      {mark === 'required' && isRequired && <b>required</b>}
    </dt>
    <dd>
      <Shape schema={schema} mark={mark} />
    </dd>
  </div>
);

export const Parameters = ({ list, anchored }: { readonly list: readonly Parameter[]; readonly anchored?: true }) => (
  <dl class="api-fields">
    {list.map(({ name, in: place, required, schema, description }) => (
      <Field
        name={name}
        schema={{ ...schema, description }}
        mark="required"
        isRequired={required}
        place={place}
        id={anchored && name}
      />
    ))}
  </dl>
);
