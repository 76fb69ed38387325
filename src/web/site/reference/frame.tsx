// What every page of the reference has around it: the search field and the list of pages.
import type { ComponentChildren } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { assetPath } from '#http';
import { GROUPS_BY_HEADING } from '#reference';

export const MAX_QUERY_LENGTH = 200;

/** The titles of the pages that are not a group's, by their address under /docs. */
export const TITLES = {
  '': 'Start here',
  shared: 'What routes share',
  types: 'Types',
  events: 'Events',
  refusals: 'Refusals',
};

interface Framed {
  /** The page's address under /docs. */
  readonly page: string;
  readonly title: string;
  readonly query?: string;
  readonly content: ComponentChildren;
}

export const renderPage = ({ page, title, query = '', content }: Framed): string =>
  `<!doctype html>${renderToString(
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>{`${title} — Biolithic API`}</title>
        <link rel="stylesheet" href={assetPath('style.css')} />
        <link rel="stylesheet" href={assetPath('api-reference.css')} />
        <link rel="icon" href={assetPath('icon.svg')} />
        <script type="module" src={assetPath('reference.island.js')} />
      </head>
      <body class="api">
        <header class="api-top">
          <a href="/docs">
            <b>Biolithic</b> API
          </a>
          <a class="api-to-contents" href="#contents">
            Contents
          </a>
          <form role="search" action="/docs/search">
            <input
              class="f"
              type="search"
              name="q"
              value={query}
              maxLength={MAX_QUERY_LENGTH}
              aria-label="Search the reference"
            />
            <button class="btn line">Search</button>
          </form>
        </header>
        <main>{content}</main>
        <Contents current={page} />
      </body>
    </html>,
  )}`;

function Contents({ current }: { readonly current: string }) {
  const link = (page: string, name: string) => (
    <a href={page ? `/docs/${page}` : '/docs'} aria-current={page === current ? 'page' : undefined}>
      {name}
    </a>
  );
  return (
    <nav id="contents" class="api-contents" aria-label="Contents">
      {Object.entries(TITLES).map(([page, title]) => link(page, title))}
      {Object.entries(GROUPS_BY_HEADING).map(([heading, pages]) => (
        <div>
          <h2>{heading}</h2>
          {pages.map(({ page, name }) => link(page, name))}
        </div>
      ))}
      <a href="/openapi-core.json">OpenAPI: the core</a>
      <a href="/openapi.json">OpenAPI: all routes</a>
    </nav>
  );
}

export const Title = ({ title, children }: { readonly title: string; readonly children: ComponentChildren }) => (
  <div class="api-title">
    <h1>{title}</h1>
    {children}
  </div>
);
