// The list of documentaries, and a documentary's first page.
import type { ComponentChildren } from 'preact';
import type { DocumentaryRow } from '#chronicle/documentaries';
import { mayWrite } from '#chronicle/media';
import type { Page } from '#runtime';
import type { PublishedStory } from '#chronicle/stories';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText, UserTitle } from '#web/kit/written.tsx';
import { WhoMayPublishNote } from '../media/who-writes.tsx';
import { CopyableText } from '#web/pages/history/proofs/key-and-checkpoint.tsx';
import type { Visit } from '#web/visit.ts';
import { formatReportPeriod } from './period.ts';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { type Instant } from '#kernel';

interface Props {
  readonly visit: Visit;
  readonly documentary: DocumentaryRow;
  readonly chapters: readonly PublishedStory[];
  readonly withdrawnAt: readonly Instant[];
}

interface Links {
  readonly chapter: (story: PublishedStory, index: number) => string;
  readonly report: string;
}

export function TableOfContents({
  visit,
  documentary: { period },
  chapters,
  withdrawnAt,
  links,
}: Props & { readonly links: Links }) {
  const { copy, report } = visit.words.documentaries;
  return (
    <Section title={copy.contents}>
      <ol class="news contents">
        {chapters.map((story, index) => (
          <li>
            <i aria-hidden="true">{index + 1}</i>
            <a href={links.chapter(story, index)}>
              <UserTitle>{story.title}</UserTitle>
            </a>
            <span>{visit.say.dayAndYear(story.publishedAt)}</span>
          </li>
        ))}
        {period && (
          <li>
            <i aria-hidden="true">Σ</i>
            <a href={links.report}>{report.title}</a>
            <span>{formatReportPeriod(visit, period)}</span>
          </li>
        )}
      </ol>
      {withdrawnAt.map((at) => (
        <p class="small">{copy.chapterWithdrawn({ day: visit.say.full(at) })}</p>
      ))}
    </Section>
  );
}

export function DocumentaryIntroduction(
  props: Pick<Props, 'visit' | 'documentary'> & { readonly actions?: ComponentChildren },
) {
  const { visit, documentary, actions } = props;
  const { title, introduction, publishedAt, changedAt } = documentary;
  const { published, changed } = visit.words.documentaries;
  const dates = (
    <>
      {published({ day: visit.say.dayAndYear(publishedAt) })}{' '}
      {changedAt && changed({ day: visit.say.dayAndYear(changedAt) })}
    </>
  );
  return (
    <>
      <Headline detail={dates} actions={actions}>
        <b>
          <UserTitle>{title}</UserTitle>
        </b>
      </Headline>
      {introduction !== null && <UserText class="big introduction">{introduction}</UserText>}
    </>
  );
}

export function VerificationInstructions({ visit: { words, community } }: Pick<Props, 'visit'>) {
  return (
    <>
      <p>{words.caseFiles.file.getKey({ community: community?.name ?? '' })}</p>
      <p>{words.documentaries.copy.run}</p>
      <CopyableText>biolithic verify documentary PATH --key KEY</CopyableText>
    </>
  );
}

export function DocumentaryPage(props: Props & { readonly notes: ComponentChildren }) {
  const { visit, documentary } = props;
  const { download, change, withdraw } = visit.words.documentaries;
  const path = `/documentaries/${documentary.key}`;
  const links: Links = { chapter: ({ key }) => visit.to(`/stories/${key}`), report: visit.to(`${path}/report`) };
  const writes = mayWrite(visit) && !visit.isPast;
  const actions = (
    <>
      <ButtonLink href={visit.to(`${path}/zip`)} rel="nofollow">
        {download.button}
      </ButtonLink>
      <More visit={visit}>
        {writes && <a href={`${path}/change`}>{change.title}</a>}
        {writes && <a href={`${path}/withdrawal`}>{withdraw.title}</a>}
      </More>
    </>
  );
  return (
    <div class="chronicle">
      <DocumentaryIntroduction {...props} actions={actions} />
      <TableOfContents {...props} links={links} />
      {props.notes}
      <section class="fold">
        <details>
          <summary>{download.check}</summary>
          <p>{download.how}</p>
          <p>{download.signed}</p>
          <VerificationInstructions visit={visit} />
          <p>
            <a href="/verify">{download.key}</a>
          </p>
        </details>
      </section>
    </div>
  );
}

export function DocumentaryListPage({ visit, page }: { readonly visit: Visit; readonly page: Page<DocumentaryRow> }) {
  const words = visit.words.documentaries;
  const summariseContents = ({ stories, period, restatements }: DocumentaryRow): string =>
    [
      stories.length > 0 && words.chapterCount({ count: stories.length }),
      period && formatReportPeriod(visit, period),
      restatements.length > 0 && words.changes.mark,
    ]
      .filter(Boolean)
      .join(' · ');
  const writes = mayWrite(visit) && !visit.isPast;
  return (
    <div class="chronicle">
      <Headline
        detail={words.purpose}
        actions={writes && <ButtonLink href="/documentaries/new">{words.publish.title}</ButtonLink>}
      >
        {page.rows.length === 0 ? words.none : words.headline}
      </Headline>
      {page.rows.length > 0 && (
        <section>
          <List>
            {page.rows.map((row) => (
              <ListItem
                title={row.title}
                href={visit.to(`/documentaries/${row.key}`)}
                detail={summariseContents(row)}
              />
            ))}
          </List>
          <Pager visit={visit} next={page.next} path="/documentaries" class="acts" button />
        </section>
      )}
      <WhoMayPublishNote visit={visit} />
    </div>
  );
}
