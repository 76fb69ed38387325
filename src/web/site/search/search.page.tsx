// The search form and its results: the best few of every group, or one group a page at a time.
import { AsOfField } from '#web/kit/as-of-field.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { excerptOf, WithMatchesInBold } from './excerpts.tsx';
import type { Candidate, Group, Word } from '#web/finder.ts';
import type { Results } from './ranking.ts';

export const MAX_QUERY_LENGTH = 200;
const HITS_PER_GROUP = 3;
const HITS_PER_PAGE = 20;

export interface Found {
  readonly words: readonly Word[];
  readonly results: readonly Results[];
  /** Whether nothing matched until the words were spelled differently. */
  readonly isRespelled?: boolean;
  /** Whether older matches may have been left out. */
  readonly isCutOff?: boolean;
}

interface Props extends Found {
  readonly visit: Visit;
  readonly typed: string;
  /** The only group to show. */
  readonly group: Group | undefined;
  /** The site's own pages that match. */
  readonly pages: readonly Candidate[];
}

function Hit({ visit, words, hit }: Pick<Props, 'visit' | 'words'> & { readonly hit: Candidate }) {
  const excerpt = excerptOf(hit, words);
  const phrases = hit.describe().filter((phrase) => typeof phrase === 'string');
  const detail = [
    phrases.map((text, n) => [
      <WithMatchesInBold text={n < phrases.length - 1 ? `${text}\u00a0·` : text} words={words} />,
      ' ',
    ]),
    excerpt && (
      <q>
        <WithMatchesInBold text={excerpt} words={words} />
      </q>
    ),
  ];
  const title = <WithMatchesInBold text={hit.title} words={words} />;
  return <ListItem title={title} href={visit.to(hit.href)} detail={detail} />;
}

function GroupSection({ shown: { group, hits }, ...props }: Props & { readonly shown: Results }) {
  const { visit, typed, words, isCutOff } = props;
  const { groups, more, cutOff } = visit.words.search;
  const asked = Math.trunc(Number(visit.query['from']));
  const from = props.group && asked > 0 && asked < hits.length ? asked : 0;
  const to = from + (props.group ? HITS_PER_PAGE : HITS_PER_GROUP);
  return (
    <Section title={groups[group]}>
      <List>
        {hits.slice(from, to).map((hit) => (
          <Hit visit={visit} words={words} hit={hit} />
        ))}
      </List>
      {to >= hits.length ? (
        isCutOff && <p class="soft">{cutOff}</p>
      ) : (
        <Pager
          visit={visit}
          query={{ q: typed, in: group }}
          param="from"
          next={props.group ? to : 0}
          label={more[group]}
        />
      )}
    </Section>
  );
}

export function SearchPage(props: Props) {
  const { visit, typed, group, pages, words, results, isRespelled } = props;
  const { search } = visit.words;
  const firstPartial = results.find(({ isFullMatch }) => !isFullMatch);
  const everywhere = visit.to(`/search?${new URLSearchParams({ q: typed }).toString()}`);
  return (
    <div class="search-page">
      <Headline>{search.title}</Headline>
      <form action="/search" role="search" aria-label={search.label}>
        <AsOfField visit={visit} />
        <input
          class="f"
          type="search"
          name="q"
          aria-label={search.label}
          value={typed}
          maxLength={MAX_QUERY_LENGTH}
          autofocus={typed === ''}
        />
        <button class="btn">{search.find}</button>
      </form>
      {group && (
        <p>
          <a href={everywhere}>{search.everywhere}</a>
        </p>
      )}
      {pages.length > 0 && (
        <Section title={search.pages}>
          <List>
            {pages.map((hit) => (
              <Hit visit={visit} words={words} hit={hit} />
            ))}
          </List>
        </Section>
      )}
      {results.length + pages.length === 0 && (
        <p>
          {typed === '' ? search.intro : search.nothing({ typed })}{' '}
          {visit.viewer.person === undefined && <a href={visit.signInPath}>{search.signIn}</a>}
        </p>
      )}
      {results.length > 0 && isRespelled && <p>{search.respelled}</p>}
      {results.map((shown) => (
        <>
          {shown === firstPartial && <p>{search.partial}</p>}
          <GroupSection {...props} shown={shown} />
        </>
      ))}
    </div>
  );
}
