// Components that show a JSON schema in the API reference: its type, its constraints, and its properties at any depth.
import type { VNode } from 'preact';
import type { Schema } from './api-schemas.ts';

/** Keywords that have their own layout. Any other keyword is listed as a constraint, so that none is lost. */
const LAID_OUT = new Set([
  '$ref',
  'type',
  'description',
  'properties',
  'required',
  'additionalProperties',
  'items',
  'enum',
  'oneOf',
  'anyOf',
  'allOf',
  'discriminator',
]);
const COMBINATIONS = [
  ['oneOf', 'one of'],
  ['anyOf', 'any of'],
  ['allOf', 'all of'],
] as const;

export const referencedTypeName = ({ $ref }: Schema): string | undefined => $ref?.split('/').at(-1);

/** Renders text, turning backquoted parts into code. */
export const TextWithInlineCode = ({ text }: { readonly text: string }) => (
  <>{text.split('`').map((part, index) => (index % 2 ? <code>{part}</code> : part))}</>
);

export function SchemaField({
  name,
  note,
  schema,
}: {
  readonly name: string;
  readonly note: string;
  readonly schema: Schema;
}) {
  return (
    <>
      <dt>
        <code>{name}</code> {note && <small>{note}</small>}
      </dt>
      <dd>
        <SchemaDetails schema={schema} />
      </dd>
    </>
  );
}

export function SchemaDetails({ schema }: { readonly schema: Schema }): VNode {
  const { description, items, required, additionalProperties } = schema;
  const name = referencedTypeName(schema);
  const properties = Object.entries(schema.properties ?? {});
  return (
    <>
      {name && (
        <>
          <a href={`#type-${name}`}>{name}</a>{' '}
        </>
      )}
      <span class="soft">
        {Object.keys(schema).length === 0 ? 'any value' : describeTypeAndConstraints(schema).join(', ')}
      </span>
      {description && (
        <p>
          <TextWithInlineCode text={description} />
        </p>
      )}
      {items && (
        <div>
          Each item: <SchemaDetails schema={items} />
        </div>
      )}
      {typeof additionalProperties === 'object' && (
        <div>
          Each value: <SchemaDetails schema={additionalProperties} />
        </div>
      )}
      {COMBINATIONS.map(
        ([keyword, words]) =>
          schema[keyword] && (
            <div>
              {words}:
              <ul>
                {schema[keyword].map((part) => (
                  <li>
                    <SchemaDetails schema={part} />
                  </li>
                ))}
              </ul>
            </div>
          ),
      )}
      {properties.length > 0 && (
        <dl>
          {properties.map(([key, inner]) => (
            <SchemaField name={key} note={required?.includes(key) ? 'required' : ''} schema={inner} />
          ))}
        </dl>
      )}
    </>
  );
}

function describeTypeAndConstraints(schema: Schema): string[] {
  const type = schema.enum?.map((value) => JSON.stringify(value)) ?? [schema.type ?? []].flat();
  const constraints = Object.entries(schema)
    .filter(([keyword]) => !LAID_OUT.has(keyword))
    .map(([keyword, value]) => `${keyword} ${typeof value === 'string' ? value : JSON.stringify(value)}`);
  return [type.join(' | '), ...constraints].filter(Boolean);
}
