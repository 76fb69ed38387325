// The page of the types that fields link to.
import { Shape, TypeName } from './fields.tsx';
import { Title } from './frame.tsx';
import type { Reference } from './reference.ts';

export const TypesPage = ({ reference }: { readonly reference: Reference }) => (
  <>
    <Title title="Types">
      <p>The types that fields link to. A request, a response or an event’s data is shown with its route or event.</p>
    </Title>
    {[...reference.types].map(([name, schema]) => (
      <details class="api-entry">
        <summary>
          <h2>{name}</h2>
        </summary>
        <div id={name}>
          {!schema.properties && (
            <p>
              <TypeName schema={schema} />
            </p>
          )}
          <Shape schema={schema} mark="optional" />
        </div>
      </details>
    ))}
  </>
);
