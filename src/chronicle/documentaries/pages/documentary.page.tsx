// The list of documentaries, and a documentary's first page.
import type { DocumentaryRow } from '../index.ts';
import { mayWrite } from '../../media/index.ts';
import type { Page } from '#runtime';
import type { PublishedStory } from '../../stories/index.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import { WhoMayPublishNote } from '../../media/pages/who-writes.tsx';
import { CopyableText } from '#history/proofs/pages/key-and-checkpoint.tsx';
import type { Visit } from '#web/visit.ts';
import { formatDateWithYear, formatReportPeriod } from './report.ts';

interface Props {
  readonly visit: Visit;
  readonly documentary: DocumentaryRow;
  readonly chapters: readonly PublishedStory[];
}

interface Links {
  readonly chapter: (story: PublishedStory, index: number) => string;
  readonly report: string;
}

export function TableOfContents({
  visit,
  documentary: { period },
  chapters,
  links,
}: Props & { readonly links: Links }) {
  const { copy, report } = visit.words.documentaries;
  return (
    <Section title={copy.contents}>
      <ol class="news contents">
        {chapters.map((story, index) => (
          <li>
            <i aria-hidden="true">{index + 1}</i>
            <a href={links.chapter(story, index)}>{story.title}</a>
            <span>{formatDateWithYear(visit.say, story.publishedAt)}</span>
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
    </Section>
  );
}

export function DocumentaryIntroduction({ visit, documentary }: Omit<Props, 'chapters'>) {
  const { title, introduction, publishedAt, changedAt } = documentary;
  const { published, changed } = visit.words.documentaries;
  return (
    <>
      <h1>
        <b>{title}</b>
      </h1>
      {introduction !== null && <UserText class="big introduction">{introduction}</UserText>}
      <p class="soft">
        {published({ day: formatDateWithYear(visit.say, publishedAt) })}{' '}
        {changedAt && changed({ day: formatDateWithYear(visit.say, changedAt) })}
      </p>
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

export function DocumentaryPage(props: Props) {
  const { visit, documentary } = props;
  const { title, download, change, withdraw } = visit.words.documentaries;
  const path = `/documentaries/${documentary.key}`;
  const links: Links = { chapter: ({ key }) => visit.to(`/stories/${key}`), report: visit.to(`${path}/report`) };
  return (
    <div>
      <p class="when">
        <a href={visit.to('/documentaries')}>{title}</a>
      </p>
      <DocumentaryIntroduction {...props} />
      <div class="two">
        <TableOfContents {...props} links={links} />
        <div>
          <Section title={download.title}>
            <p>{download.how}</p>
            <div class="acts">
              <ButtonLink href={visit.to(`${path}/zip`)} rel="nofollow">
                {download.button}
              </ButtonLink>
            </div>
          </Section>
          <Section title={download.check}>
            <p>{download.signed}</p>
            <VerificationInstructions visit={visit} />
            <p>
              <a href="/verify">{download.key}</a>
            </p>
          </Section>
          <div class="foot">
            {mayWrite(visit) && !visit.isPast && (
              <>
                <a href={`${path}/change`}>{change.title}</a>
                <a href={`${path}/withdrawal`}>{withdraw.title}</a>
              </>
            )}
            {visit.viewer.member && (
              <a href={visit.to(`/record?about=${documentary.key}`)}>{visit.words.record.history}</a>
            )}
          </div>
        </div>
      </div>
    </div>
  );
}

export function DocumentaryListPage({ visit, page }: { readonly visit: Visit; readonly page: Page<DocumentaryRow> }) {
  const words = visit.words.documentaries;
  const summariseContents = ({ stories, period }: DocumentaryRow): string =>
    [stories.length > 0 && words.chapterCount({ count: stories.length }), period && formatReportPeriod(visit, period)]
      .filter(Boolean)
      .join(' · ');
  return (
    <div class="slim">
      <h1>
        <b>{words.title}</b>
      </h1>
      <p class="big">{words.purpose}</p>
      {mayWrite(visit) && !visit.isPast ? (
        <div class="acts">
          <ButtonLink href="/documentaries/new">{words.publish.title}</ButtonLink>
        </div>
      ) : (
        <WhoMayPublishNote visit={visit} />
      )}
      <section class="lead">
        {page.rows.length === 0 && <p class="soft">{words.none}</p>}
        <ul class="news">
          {page.rows.map((row) => (
            <li>
              <a href={visit.to(`/documentaries/${row.key}`)}>{row.title}</a>
              <span>{summariseContents(row)}</span>
            </li>
          ))}
        </ul>
        <Pager visit={visit} next={page.next} path="/documentaries" inline button />
      </section>
    </div>
  );
}
