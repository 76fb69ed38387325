// The page of all refusals, and the short list of them that other pages show.
import { Shape, TextWithInlineCode, TypeName } from './fields.tsx';
import { Title } from './frame.tsx';
import { refusalHref, type Reference, type RefusalEntry } from './reference.ts';

export function RefusalsPage({ reference: { refusals, problem } }: { readonly reference: Reference }) {
  const byLetter = [...Map.groupBy(refusals.values(), ({ name }) => name.charAt(0))];
  return (
    <>
      <Title title="Refusals">
        <p>
          A refusal comes as <code>application/problem+json</code>. Match on its <code>name</code>, and show its{' '}
          <code>detail</code> to people. With 429 and 503, <code>Retry-After</code> says how many seconds to wait.
        </p>
      </Title>
      <details class="api-entry">
        <summary>
          <h2>The fields of a refusal</h2> <code>Problem</code>
        </summary>
        <div id="Problem">
          <Shape schema={problem} mark="optional" />
        </div>
      </details>
      {byLetter.map(([letter, entries]) => (
        <details class="api-entry">
          <summary>
            <h2>{letter}</h2> <span>{describeRange(entries)}</span>
          </summary>
          <div>
            <dl class="api-fields">
              {entries.map(({ name, status, title, rule, details }) => (
                <div id={name}>
                  <dt>
                    <code>{name}</code> <span>{status}</span>
                  </dt>
                  <dd>
                    <p class="api-sentence">{title}.</p>
                    <p class="soft">
                      <TextWithInlineCode text={rule} />
                    </p>
                    {details && (
                      <>
                        <p>
                          Its <code>details</code> have the type{' '}
                          <code>
                            <TypeName schema={details} />
                          </code>
                          :
                        </p>
                        <Shape schema={details} mark="optional" />
                      </>
                    )}
                  </dd>
                </div>
              ))}
            </dl>
          </div>
        </details>
      ))}
    </>
  );
}

const describeRange = (entries: readonly RefusalEntry[]): string =>
  [...new Set([entries.at(0)?.name, entries.at(-1)?.name])].join(' to ');

export const RefusalLinks = ({ refusals }: { readonly refusals: readonly RefusalEntry[] }) => (
  <ul class="api-refused">
    {refusals.map(({ name, status, title }) => (
      <li>
        {status} <a href={refusalHref(name)}>{name}</a> <span>{title}</span>
      </li>
    ))}
  </ul>
);
