// The page of the types that fields link to.
import type { Schema } from '#engine/http/openapi';
import { Shape, TypeName } from './fields.tsx';
import { Title } from './frame.tsx';
import type { Reference } from './reference.ts';

export function TypesPage({ reference: { types, eventOnlyTypes } }: { readonly reference: Reference }) {
  const parts = Map.groupBy(types, ([name]) =>
    eventOnlyTypes.has(name) ? 'In events only' : 'In requests and responses',
  );
  return (
    <>
      <Title title="Types">
        <p>The types that fields link to. A request, a response or an event’s data is shown with its route or event.</p>
      </Title>
      {[...parts].map(([heading, entries]) => (
        <>
          <h2 class="api-part">{heading}</h2>
          {entries.map(([name, schema]) => (
            <Entry name={name} schema={schema} />
          ))}
        </>
      ))}
    </>
  );
}

const Entry = ({ name, schema }: { readonly name: string; readonly schema: Schema }) => (
  <details class="api-entry">
    <summary>{name}</summary>
    <div id={name}>
      {!schema.properties && (
        <p>
          <TypeName schema={schema} />
        </p>
      )}
      <Shape schema={schema} mark="optional" />
    </div>
  </details>
);
