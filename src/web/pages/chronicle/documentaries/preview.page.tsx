// A report as visitors would read it, before it is published.
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import type { PublishedStory } from '#chronicle/stories';
import type { PublishDocumentary } from '#chronicle/documentaries/documentary.commands.ts';
import { ReportPage } from './report.page.tsx';
import type { Report } from './report.ts';

interface Props {
  readonly visit: Visit;
  readonly typed: PublishDocumentary;
  readonly chapters: readonly PublishedStory[];
  readonly report: Report | undefined;
}

export function ReportPreview({ visit, typed: { title, introduction }, chapters, report }: Props) {
  const { words, viewer } = visit;
  return (
    <div class="report-preview">
      <h2>{title}</h2>
      {introduction !== undefined && <UserText class="big introduction">{introduction}</UserText>}
      {chapters.length > 0 && (
        <ol>
          {chapters.map((story) => (
            <li>{story.title}</li>
          ))}
        </ol>
      )}
      {report && <ReportPage visit={visit} report={report} link={(path) => path} isOnline />}
      {report && viewer.totalsArePublic && !viewer.outflowsArePublic && (
        <p class="no-print">
          {words.documentaries.report.outflowsWithheld} <a href="/charter#publicity">{words.media.seeRule}</a>
        </p>
      )}
    </div>
  );
}
