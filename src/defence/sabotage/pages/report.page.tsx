// A sabotage report with its witnesses and evidence, as a section of its incident's page or on a page of its own.
import type { VNode } from 'preact';
import { sessionKindsCallableBy } from '#governance';
import { mayPropose, newProposalPath } from '#governance/proposals/pages/proposing/links.ts';
import { ActionButton } from '#web/kit/action-button.tsx';
import { EvidenceList } from '#web/kit/evidence.tsx';
import { EvidenceUploadField } from '#web/kit/file.tsx';
import { ErrorSummary, Field, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { findReportEnding, sabotageSiteName, type ReportSeen } from './report.ts';

type Props = ReportSeen & { readonly visit: Visit };

function Witnesses({ visit, report }: Props) {
  const { defence, people } = visit.words;
  const { reporter: by, statement, reportedAt: at, occurredAt, corroborators } = report;
  return (
    <ol class="steps">
      {[{ by, statement, at }, ...corroborators.rows].map((one, index) => (
        <li>
          {one.statement !== null && <UserText>{people.said({ text: one.statement })}</UserText>}
          <span class="soft small">
            {(index === 0 ? defence.reportedBy : defence.confirmedBy)({
              name: visit.name(one.by),
              when: visit.formatDayAndTime(one.at),
            })}
            {index === 0 && occurredAt !== null && ` ${defence.happened({ when: visit.say.moment(occurredAt) })}`}
          </span>
        </li>
      ))}
    </ol>
  );
}

/** @param hasField a page has room for one statement, because a field's id is its name */
function WitnessForm({ visit, report, part, hasField }: Props & { readonly hasField: boolean }) {
  const { defence } = visit.words;
  const isAsked = part === 'asked';
  const form = (
    <PostForm id={`confirm-${report.key}`} action={`/sabotage/${report.key}/corroborations`}>
      {hasField && (
        <Field visit={visit} name="statement" label={defence.whatYouKnow} hint={defence.whatYouKnowHint} rows={2} />
      )}
    </PostForm>
  );
  return (
    <details class="witness" open={isAsked || visit.refused?.typed.has('statement')}>
      <summary>{defence.didYouSee}</summary>
      {form}
      <div class="acts">
        <button class="btn line" form={`confirm-${report.key}`}>
          {defence.corroborate}
        </button>
        {isAsked && (
          <ActionButton action={`/sabotage/${report.key}/saw-nothing`} variant="link">
            {defence.sawNothing}
          </ActionButton>
        )}
      </div>
    </details>
  );
}

const mayConfirm = ({ part }: ReportSeen): boolean => part === 'asked' || part === 'may-confirm';

export function ReportSections({ visit, reports }: { readonly visit: Visit; readonly reports: readonly ReportSeen[] }) {
  const { defence } = visit.words;
  const sections = reports.map((seen) => {
    const { report, evidence, part } = seen;
    const ending = findReportEnding(report);
    const title = ending ? defence.endings[ending] : defence.missing({ count: report.needed - report.corroborations });
    return (
      <Section id={`report-${report.key}`} class="report" title={title}>
        <Witnesses visit={visit} {...seen} />
        {evidence.length > 0 && <EvidenceList visit={visit} files={evidence} />}
        {part === 'witness' && (
          <p class="foot">
            <a href={`/sabotage/${report.key}/evidence`}>{defence.adding.title}</a>
          </p>
        )}
        {mayConfirm(seen) && <WitnessForm visit={visit} {...seen} hasField={seen === reports.find(mayConfirm)} />}
      </Section>
    );
  });
  return <>{sections}</>;
}

/** Once sabotage is confirmed, links to a barrier and to an emergency meeting, for a `More`. */
export function listLinksAfterSabotage(visit: Visit, reports: readonly ReportSeen[]): (VNode | false)[] {
  const { viewer, community, words } = visit;
  const isConfirmed = reports.some(({ report }) => findReportEnding(report) === 'confirmed');
  if (!isConfirmed || !community || !mayPropose(visit)) return [];
  return [
    visit.actsAs('guardian') && <a href="/barriers/new">{words.guardians.order.title}</a>,
    <a href={newProposalPath({ kind: 'raise-barrier' })}>{words.guardians.barriers.propose}</a>,
    sessionKindsCallableBy(viewer, community.rules).includes('emergency') && (
      <a href="/sessions/new?kind=emergency">{words.network.protect.callMeeting}</a>
    ),
  ];
}

/** For a report that is older than incidents, and for a facility's representative, who may not see the incident. */
export function SabotageReportPage({ visit, ...seen }: Props) {
  const { defence } = visit.words;
  return (
    <div class="slim">
      <Headline actions={<More visit={visit}>{listLinksAfterSabotage(visit, [seen])}</More>}>
        <b>{defence.sabotageAt({ facility: sabotageSiteName(visit, seen.report) })}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ statement: defence.whatYouKnow }} />
      <ReportSections visit={visit} reports={[seen]} />
    </div>
  );
}

export function AddEvidencePage({ visit, report, back }: Props & { readonly back: string }) {
  const { adding, sabotageAt } = visit.words.defence;
  return (
    <div class="slim">
      <p class="when">
        <a href={back}>{sabotageAt({ facility: sabotageSiteName(visit, report) })}</a>
      </p>
      <h1>
        <b>{adding.title}</b>
      </h1>
      <ErrorSummary visit={visit} labels={{ evidence: adding.label }} />
      <PostForm action={`/sabotage/${report.key}/evidence`}>
        <EvidenceUploadField visit={visit} label={adding.label} required />
        <div class="acts">
          <button class="btn">{adding.act}</button>
        </div>
      </PostForm>
    </div>
  );
}
