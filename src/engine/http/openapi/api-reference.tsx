// Renders the OpenAPI document as one HTML page without scripts. It lists the routes, the types, the events and the
// refusals.
import { renderToString } from 'preact-render-to-string';
import { declaredRejections } from '#kernel';
import { COMMON_REFUSALS, FAULT } from './api-problems.ts';
import { SchemaField, TextWithInlineCode, SchemaDetails, referencedTypeName } from './api-reference-shape.tsx';
import type { Schema } from './api-schemas.ts';
import { assetPath } from '../responses/assets.ts';
import type { ApiAnswer, Content, OpenApi, Operation } from './openapi.ts';

type Route = Operation & { readonly method: string; readonly path: string };
type Types = Readonly<Record<string, Schema>>;

const PROBLEM = 'application/problem+json';
/** Nearly every command responds with these types, so they are linked rather than repeated. */
const COMMON_TYPES = new Set(['Acknowledgement', 'DryRun']);

const EXAMPLE = `curl "$URL/proposals/$PROPOSAL/ballot" -X PUT \\
  -H "Authorization: Bearer $TOKEN" \\
  -H "Idempotency-Key: $(uuidgen)" \\
  --json '{"choice":"yes"}'`;

export const renderReference = (api: OpenApi): string =>
  `<!doctype html>${renderToString(
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>Biolithic — API</title>
        <link rel="stylesheet" href={assetPath('style.css')} />
        <link rel="stylesheet" href={assetPath('api-reference.css')} />
        <link rel="icon" href={assetPath('icon.svg')} />
      </head>
      <body>
        <ApiReference api={api} />
      </body>
    </html>,
  )}`;

function ApiReference({ api: { info, paths, components } }: { readonly api: OpenApi }) {
  const routes = Object.entries(paths)
    .toSorted(([a], [b]) => a.localeCompare(b, 'en'))
    .flatMap(([path, methods]) =>
      Object.entries(methods).map(([method, operation]) => ({ ...operation, method, path })),
    );
  const groups = [...Map.groupBy(routes, ({ tags }) => tags[0])];
  const { EventType: events, ...types } = components.schemas;
  return (
    <div class="api">
      <header>
        <h1>
          <b>{info.title}</b> API
        </h1>
        <p>
          {info.description} Tools can read this reference as <a href="/openapi.json">OpenAPI 3.1</a>.
        </p>
        <p>
          <TextWithInlineCode text="`biolithic token PERSON` prints a token. Every command needs an `Idempotency-Key`, which makes it safe to resend:" />
        </p>
        <pre>{EXAMPLE}</pre>
      </header>
      <aside aria-label="Contents">
        <a href="#types">
          <b>Types</b>
        </a>
        <a href="#events">
          <b>Events</b>
        </a>
        <a href="#refusals">
          <b>Refusals</b>
        </a>
        {groups.map(([tag]) => (
          <a href={`#/${tag}`}>/{tag}</a>
        ))}
      </aside>
      <main>
        {groups.map(([tag, members]) => (
          <section id={`/${tag}`}>
            <h2>/{tag}</h2>
            {members.map((route) => (
              <RouteEntry route={route} types={types} />
            ))}
          </section>
        ))}
        <section id="types">
          <h2>Types</h2>
          {Object.entries(types).map(([name, schema]) => (
            <details>
              <summary>{name}</summary>
              <div id={`type-${name}`}>
                <SchemaDetails schema={schema} />
              </div>
            </details>
          ))}
        </section>
        {events && <EventsSection schema={events} />}
        <RefusalsSection />
      </main>
    </div>
  );
}

function RouteEntry({ route, types }: { readonly route: Route; readonly types: Types }) {
  const { method, path, parameters, requestBody, responses } = route;
  return (
    <details>
      <summary>
        <code>
          <b class={`api-${method}`}>{method.toUpperCase()}</b> {path}
        </code>{' '}
        <span>{route.summary}</span>
      </summary>
      <div id={`/${route.tags[0]}/${route.operationId}`}>
        <p>
          <TextWithInlineCode text={route.description} />
        </p>
        {requestBody && (
          <>
            <h3>Body</h3>
            <BodiesByMediaType content={requestBody.content} types={types} />
          </>
        )}
        {parameters.length > 0 && (
          <>
            <h3>Parameters</h3>
            <dl>
              {parameters.map(({ name, in: place, required, schema, description }) => (
                <SchemaField
                  name={name}
                  note={required ? `${place}, required` : place}
                  schema={{ ...schema, description }}
                />
              ))}
            </dl>
          </>
        )}
        {Object.entries(responses).map(([status, answer]) => (
          <ResponseSection status={status} answer={answer} types={types} />
        ))}
        <RouteRefusals names={Object.values(responses).flatMap(refusalNamesIn)} />
      </div>
    </details>
  );
}

function ResponseSection({
  status,
  answer,
  types,
}: {
  readonly status: string;
  readonly answer: ApiAnswer;
  readonly types: Types;
}) {
  const { [PROBLEM]: problem, ...content } = answer.content ?? {};
  if (problem && Object.keys(content).length === 0) return null;
  return (
    <>
      <h3>Answer {status}</h3>
      {!status.startsWith('2') && (
        <p>
          <TextWithInlineCode text={answer.description} />
        </p>
      )}
      <BodiesByMediaType content={content} types={types} />
      {answer.headers && (
        <dl>
          {Object.entries(answer.headers).map(([name, { schema, description }]) => (
            <SchemaField name={name} note="header" schema={{ ...schema, description }} />
          ))}
        </dl>
      )}
    </>
  );
}

function BodiesByMediaType({ content, types }: { readonly content: Content; readonly types: Types }) {
  return Object.entries(content).map(([mediaType, { schema }]) => {
    const name = referencedTypeName(schema) ?? '';
    return (
      <div>
        <code>{mediaType}</code>: <SchemaDetails schema={COMMON_TYPES.has(name) ? schema : (types[name] ?? schema)} />
      </div>
    );
  });
}

const refusalNamesIn = ({ content }: ApiAnswer): string[] =>
  (content?.[PROBLEM]?.schema.allOf ?? []).flatMap(({ properties }) => properties?.['name']?.enum ?? []).map(String);

function RouteRefusals({ names }: { readonly names: readonly string[] }) {
  const { own, common = [] } = Object.groupBy(names, (name) => (COMMON_REFUSALS.has(name) ? 'common' : 'own'));
  return (
    <>
      <h3>Refusals</h3>
      {own && (
        <dl>
          {own.map((name) => (
            <RefusalEntry name={name} />
          ))}
        </dl>
      )}
      <p class="soft small">
        Shared with other routes:{' '}
        {common.map((name, index) => (
          <>
            {index > 0 && ', '}
            <a href={`#${name}`}>{name}</a>
          </>
        ))}
      </p>
    </>
  );
}

function EventsSection({ schema: { description = '', oneOf = [] } }: { readonly schema: Schema }) {
  return (
    <section id="events">
      <h2>Events</h2>
      <p>
        <TextWithInlineCode text={description} />
      </p>
      <dl>
        {oneOf.map(({ const: type, title, description: meaning = '' }) => (
          <>
            <dt id={String(type)}>
              <code>{String(type)}</code> <small>{String(title)}</small>
            </dt>
            <dd>
              <TextWithInlineCode text={meaning} />
            </dd>
          </>
        ))}
      </dl>
    </section>
  );
}

function RefusalsSection() {
  return (
    <section id="refusals">
      <h2>Refusals</h2>
      <p>
        Every refusal is a <a href="#type-Problem">Problem</a>. With 429 and 503, <code>Retry-After</code> says how many
        seconds to wait.
      </p>
      <dl>
        {[...declaredRejections().keys(), FAULT.name].toSorted().map((name) => (
          <RefusalEntry name={name} id={name} />
        ))}
      </dl>
    </section>
  );
}

function RefusalEntry({ name, id }: { readonly name: string; readonly id?: string }) {
  const [status, title, rule] = declaredRejections().get(name) ?? [FAULT.status, 'The service failed'];
  return (
    <>
      <dt id={id}>
        <code>{name}</code> <small>{status}</small>
      </dt>
      <dd class="api-refusal">
        {title}.
        {rule && (
          <p class="soft">
            <TextWithInlineCode text={rule} />
          </p>
        )}
      </dd>
    </>
  );
}
