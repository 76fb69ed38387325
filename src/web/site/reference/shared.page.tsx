// Describes once what would otherwise be repeated on hundreds of routes.
import { COMMON_REFUSALS } from '#engine/http/openapi';
import { Field, Parameters, Shape, TextWithInlineCode } from './fields.tsx';
import { Title } from './frame.tsx';
import type { Reference } from './reference.ts';
import { RefusalLinks } from './refusals.page.tsx';
import { PARAMETER_SECTIONS, SHARED_TOPICS } from './routes.ts';

export function SharedPage({ reference: { routes, dryRun, refusals } }: { readonly reference: Reference }) {
  const parameters = routes.flatMap(({ sharedParameters }) => sharedParameters);
  const named = (names: readonly string[]) =>
    names.flatMap((name) => parameters.find((one) => one.name === name) ?? []);
  const headers = new Map(routes.flatMap((route) => Object.entries(route.headers)));
  const common = [...refusals.values()].filter(({ name }) => COMMON_REFUSALS.has(name));
  return (
    <>
      <Title title="What routes share">
        <p>A command changes something, and a read does not. Each route says which of these parameters it takes.</p>
        <p>
          Send a token or a read key as <code>Authorization: Bearer TOKEN</code>.
        </p>
      </Title>
      <section id="commands">
        <h2>Commands</h2>
        <Parameters list={named(PARAMETER_SECTIONS.commands)} anchored />
      </section>
      <section id="reads">
        <h2>Reads</h2>
        <Parameters list={named(PARAMETER_SECTIONS.reads)} anchored />
      </section>
      {SHARED_TOPICS.map(({ id, title, text }) => (
        <section id={id}>
          <h2>{title}</h2>
          <p>
            <TextWithInlineCode text={text} />
          </p>
        </section>
      ))}
      <section id="headers">
        <h2>Response headers</h2>
        <dl class="api-fields">
          {[...headers].map(([name, { schema, description }]) => (
            <Field name={name} schema={{ ...schema, description }} mark="required" isRequired={false} />
          ))}
        </dl>
      </section>
      <section id="dry-run">
        <h2>Dry run</h2>
        <p>
          With <code>Biolithic-Dry-Run: true</code>, a command is decided but not recorded. You get its refusal, or this
          in place of its usual response:
        </p>
        <Shape schema={dryRun} mark="optional" />
      </section>
      <section id="refusals">
        <h2>Refusals</h2>
        <p>These are about the request or the service, so routes do not list them.</p>
        <RefusalLinks refusals={common.toSorted((a, b) => a.status - b.status)} />
      </section>
    </>
  );
}
