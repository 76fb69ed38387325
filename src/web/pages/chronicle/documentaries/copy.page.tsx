// The pages of a downloaded documentary. They run no script, and load nothing from outside their folder.
import type { ComponentChildren } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { DocumentaryRow } from '#chronicle/documentaries';
import type { PublishedStory } from '#chronicle/stories';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { type Instant } from '#kernel';
import { WrittenLanguage, writtenLanguageOf } from '#web/kit/written.tsx';
import { TableOfContents, VerificationInstructions, DocumentaryIntroduction } from './documentary.page.tsx';
import { listProofClaims } from './proven.ts';
import { RestatementNotes } from './changes.page.tsx';

export const FIRST_PAGE = 'index.html';
export const REPORT_PAGE = 'report.html';
export const CHECK_PAGE = 'check.html';
export const chapterFileName = (index: number): string => `chapter-${index + 1}.html`;

/** Allows `file:` because some browsers do not treat local files next to the page as `'self'`. */
const POLICY = `default-src 'none'; ${['style', 'font', 'img', 'media'].map((kind) => `${kind}-src 'self' file:`).join('; ')}`;

export interface OfflineCopy {
  readonly visit: Visit;
  readonly documentary: DocumentaryRow;
  readonly chapters: readonly PublishedStory[];
  /** When each of the chapters that are missing was withdrawn. */
  readonly withdrawnAt: readonly Instant[];
  /** The service's public URL. */
  readonly site: string;
}

export interface CopyPage {
  readonly path: string;
  readonly title: string;
  readonly main: ComponentChildren;
}

export function OfflineFirstPage(copy: OfflineCopy) {
  return (
    <>
      <DocumentaryIntroduction {...copy} />
      <RestatementNotes {...copy} />
      <div class="lead">
        <TableOfContents {...copy} links={{ chapter: (_, index) => chapterFileName(index), report: REPORT_PAGE }} />
      </div>
    </>
  );
}

export function VerificationHelpPage({ visit }: OfflineCopy) {
  const { copy } = visit.words.documentaries;
  const { headings } = visit.words.caseFiles;
  return (
    <>
      <h1>
        <b>{copy.check}</b>
      </h1>
      <section class="lead">
        <VerificationInstructions visit={visit} />
      </section>
      {listProofClaims(visit.words, headings.checkable).map(([heading, lines]) => (
        <Section title={heading}>
          <ul>
            {lines.map((line) => (
              <li>{line}</li>
            ))}
          </ul>
        </Section>
      ))}
    </>
  );
}

export function renderOfflinePage(
  { visit, documentary, site }: OfflineCopy,
  page: CopyPage,
  next: CopyPage | undefined,
): string {
  const { say, words } = visit;
  const { copy } = words.documentaries;
  const community = visit.community?.name ?? '';
  const isFirst = page.path === FIRST_PAGE;
  const html = (
    <html lang={say.language}>
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta http-equiv="Content-Security-Policy" content={POLICY} />
        <title>{`${page.title} – ${isFirst ? community : documentary.title}`}</title>
        <link rel="stylesheet" href="style/style.css" />
      </head>
      <body class="copy">
        <header>
          <b>{community}</b>
          {!isFirst && <a href={FIRST_PAGE}>{copy.contents}</a>}
        </header>
        <main>
          <WrittenLanguage.Provider value={writtenLanguageOf(visit)}>{page.main}</WrittenLanguage.Provider>
          {next && (
            <p class="acts">
              <ButtonLink href={next.path}>{isFirst ? copy.start : copy.next({ title: next.title })}</ButtonLink>
            </p>
          )}
        </main>
        <footer class="soft small">
          <p>
            {words.caseFiles.asOf({
              moment: `${say.full(visit.now)}, ${say.time(visit.now)}`,
              position: say.number(visit.position),
            })}
          </p>
          <p>{copy.recall}</p>
          <p class="foot">
            <a href={CHECK_PAGE}>{copy.check}</a>
            <a href={`${site}/documentaries/${documentary.key}`}>{copy.online}</a>
          </p>
        </footer>
      </body>
    </html>
  );
  return `<!doctype html>${renderToString(html)}\n`;
}
