// A group's page: a list of routes, each of which opens to show its request, its response and its refusals.
import type { Group } from '#reference';
import { Parameters, Shape, TextWithInlineCode, TypeName } from './fields.tsx';
import { Title } from './frame.tsx';
import type { Reference } from './reference.ts';
import { RefusalLinks } from './refusals.page.tsx';
import type { Body, Route } from './routes.ts';

export const GroupPage = ({ group, reference }: { readonly group: Group; readonly reference: Reference }) => (
  <>
    <Title title={group.name}>
      <p>{group.description}</p>
    </Title>
    {reference.routes
      .filter((route) => route.group === group)
      .map((route) => (
        <RouteEntry route={route} refusals={reference.refusals} />
      ))}
  </>
);

/** The path may break after each slash. */
export const Address = ({ route: { method, path } }: { readonly route: Route }) => (
  <code class="api-address">
    <b class={`api-${method.toLowerCase()}`}>{method}</b>{' '}
    <span>{path.split(/(?=\/)/).flatMap((part) => [<wbr />, part])}</span>
  </code>
);

const RouteEntry = ({ route, refusals }: { readonly route: Route } & Pick<Reference, 'refusals'>) => (
  <details class="api-entry">
    <summary>
      <h2>{route.summary}</h2> <Address route={route} />
    </summary>
    <div id={route.id}>
      <p>
        <TextWithInlineCode text={route.description} />
      </p>
      <div class="api-sides">
        <Request route={route} />
        <Responses route={route} />
      </div>
      <h3>Refusals</h3>
      <RefusalLinks refusals={route.refusals.flatMap((name) => refusals.get(name) ?? [])} />
      <p class="api-aside">
        <a href="/docs/shared#refusals">Refusals that routes share</a> · Operation id:{' '}
        <a href={`#${route.id}`}>{route.id}</a>
      </p>
    </div>
  </details>
);

const BodyName = ({ body: { mediaType, schema } }: { readonly body: Body }) => (
  <span>
    <TypeName schema={schema} />
    {mediaType !== 'application/json' && ` · ${mediaType}`}
  </span>
);

function Request({ route: { parameters, sharedParameters, bodies } }: { readonly route: Route }) {
  return (
    <div>
      <h3>Parameters</h3>
      {parameters.length + sharedParameters.length === 0 && <p class="api-aside">None.</p>}
      {parameters.length > 0 && <Parameters list={parameters} />}
      {sharedParameters.length > 0 && (
        <p class="api-aside">
          {parameters.length > 0 ? 'Also takes ' : 'Takes '}
          {sharedParameters.map(({ name, required }, at) => (
            <>
              {at > 0 && ', '}
              <a href={`/docs/shared#${name}`}>{name}</a>
              {required && ' (required)'}
            </>
          ))}
          .
        </p>
      )}
      {bodies.map((body) => (
        <>
          <h3>
            Body <BodyName body={body} />
          </h3>
          <Shape schema={body.schema} mark="required" />
        </>
      ))}
    </div>
  );
}

const Responses = ({ route }: { readonly route: Route }) => (
  <div>
    {route.responses.map((response) => (
      <>
        <h3>
          Response {response.status} <BodyName body={response} />
        </h3>
        {response.status.startsWith('2') ? (
          <Shape schema={response.schema} mark="optional" />
        ) : (
          <p>
            <TextWithInlineCode text={response.description} />
          </p>
        )}
      </>
    ))}
  </div>
);
