// The results of a search, and the page for an address that does not exist.
import { TextWithInlineCode } from './fields.tsx';
import { Title } from './frame.tsx';
import { Address } from './group.page.tsx';
import type { Hit } from './search.ts';

const MAX_HITS = 50;

interface Found {
  readonly query: string;
  readonly hits: readonly Hit[];
}

function describeResult({ query, hits: { length } }: Found): string {
  if (query === '') return 'Type a word, a path, or the name of a field, a type, an event or a refusal.';
  if (length === 0) return `Nothing matches “${query}”. Try fewer words, or choose a group from the contents.`;
  const count = `${length === 1 ? '1 match' : `${length} matches`} for “${query}”.`;
  return length > MAX_HITS ? `${count} These are the best ${MAX_HITS}: add a word to narrow them down.` : count;
}

export const SearchPage = (found: Found) => (
  <>
    <Title title="Search">
      <p>{describeResult(found)}</p>
    </Title>
    <Hits hits={found.hits} />
  </>
);

export const MissingPage = ({ query, hits }: Found) => (
  <>
    <Title title="No such page">
      <p>
        The reference has no page called “{query}”. {hits.length > 0 ? 'Try one of these matches' : 'Search for it'}, or
        go to <a href="/docs">Start here</a>.
      </p>
    </Title>
    <Hits hits={hits} />
  </>
);

const Hits = ({ hits }: Pick<Found, 'hits'>) => (
  <ol class="api-hits">
    {hits.slice(0, MAX_HITS).map(({ kind, href, title, text, route, fields }) => (
      <li>
        <a href={href}>{title}</a> <small>{kind}</small>
        {route ? (
          <Address route={route} />
        ) : (
          text && (
            <p class="api-sentence">
              <TextWithInlineCode text={text} />
            </p>
          )
        )}
        {fields.length > 0 && (
          <p>
            <TextWithInlineCode text={`Has ${fields.map((name) => `\`${name}\``).join(', ')}`} />
          </p>
        )}
      </li>
    ))}
  </ol>
);
