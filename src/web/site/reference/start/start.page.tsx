// The first page of the reference: how to get tokens, the routes that most programs need, and a typed client.
import { TextWithInlineCode } from '../fields.tsx';
import { Title } from '../frame.tsx';
import type { Reference } from '../reference.ts';
import { NamingTable } from './naming.tsx';
import { readRecorded } from './recorded.ts';
import { Response } from './response.tsx';
import { EXAMPLE_TOWN, LOAD_HELPERS, NEW_COMMUNITY, VARIABLES, type Setup } from './setup.ts';
import { CHAPTERS, type Step } from './steps.ts';

const recorded = readRecorded();

const GENERATE = `mkdir /tmp/first && cd /tmp/first
npm install openapi-fetch openapi-typescript typescript@5 tsx @types/node
npx openapi-typescript $URL/openapi-core.json -o biolithic.d.ts`;

const RUN = `npx tsc --noEmit --strict --module nodenext --types node first.mts
npx tsx first.mts`;

export const StartHere = ({ reference }: { readonly reference: Reference }) => (
  <div class="start">
    <Title title="Start here">
      <p>
        Follow one decision from proposal to enforcement, with the routes that most programs need. Then{' '}
        <a href="#rebuild">rebuild a projection</a>, <a href="#typed-client">generate a typed client</a>, and see{' '}
        <a href="#naming">how things are named</a>.
      </p>
    </Title>
    <GetTokens />
    {CHAPTERS.map(({ id, title, steps }) => (
      <section id={id}>
        <h2>{title}</h2>
        {steps.map((step) => (
          <StepEntry step={step} reference={reference} />
        ))}
        {id === 'propose' && <LoadHelpers />}
      </section>
    ))}
    <TypedClient />
    <section id="naming">
      <h2>How things are named</h2>
      <NamingTable />
    </section>
  </div>
);

const scriptOf = ({ data, script }: Setup): string => `export BIOLITHIC_DATA=${data}\n${script}`;

const GetTokens = () => (
  <section id="get-tokens">
    <h2>Get a service and tokens</h2>
    <p>
      A vote takes days, so try it on a service whose clock can skip ahead: the example town, or a new community with{' '}
      <code>--trial</code> or <code>--clock simulated</code>. Only these have <code>POST /clock</code>. By default a
      token lasts 90 days of that clock, and <code>POST /tokens</code> renews it.
    </p>
    <p>
      Start the example town with <code>{EXAMPLE_TOWN.start}</code>, or with <code>npx biolithic start --example</code>{' '}
      if you installed the package. Open bash in the same folder. You also need curl and jq.
    </p>
    <pre>{VARIABLES}</pre>
    <p>Get the tokens of a member, a steward and an outsider.</p>
    <pre>{scriptOf(EXAMPLE_TOWN)}</pre>
    <details>
      <summary>Or found a new community</summary>
      <p>
        Start it with <code>{NEW_COMMUNITY.start}</code>. Set the three variables above, and then paste this. A service
        on a simulated clock cannot be restarted: delete its data to begin again.
      </p>
      <pre>{scriptOf(NEW_COMMUNITY)}</pre>
    </details>
    <details>
      <summary>Or use a service that somebody else runs</summary>
      <p>
        Get your token on My page, under More → Tokens for your own programs. Set <code>MEMBER</code> to it, and{' '}
        <code>URL</code> to the service’s address. Some steps need a steward, an outsider or the operator. In a real
        community, whatever you send stays on record.
      </p>
    </details>
    <p>The responses are from the new community. The first is whole, and jq shortens some of the others.</p>
  </section>
);

const LoadHelpers = () => (
  <>
    <p>
      From here on, two helpers save typing. <code>api TOKEN METHOD PATH</code> is the same curl command, with a new{' '}
      <a href="/docs/shared#Idempotency-Key">key</a> each time. <code>last .id</code> picks a value from its last
      response.
    </p>
    <pre>{LOAD_HELPERS}</pre>
    <details>
      <summary>If you do not have that file, paste its text</summary>
      <pre>{recorded.helpers}</pre>
    </details>
  </>
);

function StepEntry({ step, reference }: { readonly step: Step; readonly reference: Reference }) {
  // A service on the real clock has no route to move it.
  const route = reference.routes.find(({ id }) => id === step.route);
  return (
    <div class="start-step">
      <p>
        <TextWithInlineCode text={step.text} />{' '}
        {route && (
          <a href={route.href}>
            <code>{`${route.method} ${route.path}`}</code>
          </a>
        )}
      </p>
      <pre>{step.script}</pre>
      <Response printed={recorded.responses[step.id] ?? ''} isOpen={!step.isFolded} />
    </div>
  );
}

const TypedClient = () => (
  <section id="typed-client">
    <h2>Generate a typed client</h2>
    <p>Stay in the same shell, so that your program gets the tokens. The generator needs version 5 of TypeScript.</p>
    <pre>{GENERATE}</pre>
    <p>
      <a href="/openapi-core.json">That file</a> has the routes to found a community, vote, take in and sell loads, read
      stock and custody, and dispute. For any other, use{' '}
      <a href="/openapi.json">
        <code>/openapi.json</code>
      </a>
      .
    </p>
    <p>
      Save this as <code>first.mts</code>. It proposes, votes, has a siphon attempt refused and reports sabotage. Then
      it reads both projections now and earlier, downloads a case file, charts a year’s stock and reads the feed. It
      does not need the steps above. To run it twice, change the protocol’s code.
    </p>
    <pre>{recorded.program}</pre>
    <p>Check its types, and run it:</p>
    <pre>{RUN}</pre>
  </section>
);
