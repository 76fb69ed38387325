// A sabotage report with its witnesses and evidence, as a section of its incident's page or on a page of its own.
import type { VNode } from 'preact';
import type { Instant } from '#kernel';
import { sessionKindsCallableBy } from '#governance';
import { mayPropose, newProposalPath } from '#web/pages/governance/proposals/proposing/links.ts';
import { ActionButton } from '#web/kit/action-button.tsx';
import { EvidenceList } from '#web/kit/evidence.tsx';
import { EvidenceUploadField } from '#web/kit/file.tsx';
import { ErrorSummary, Field, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import type { Finding } from '#defence/incidents';
import { LaterEnding } from '../incidents/finding.tsx';
import { findingOfReport, findReportEnding, type ReportSeen, reportTitle } from './report.ts';

type Props = ReportSeen & { readonly visit: Visit };

/** The report's present words, and what its witnesses have said. */
export function Witnesses({ visit, report }: Pick<Props, 'visit' | 'report'>) {
  const { defence, incidents, people } = visit.words;
  const { reporter, statement, reportedAt, occurredAt, correctedAt, isWithdrawn, corroborators } = report;
  const signed = (by: string, at: Instant) => ({ name: visit.name(by), when: visit.formatDayAndTime(at) });
  const facts = [
    defence.reportedBy(signed(reporter, reportedAt)),
    occurredAt !== null && defence.happened({ when: visit.say.moment(occurredAt) }),
    correctedAt !== null && !isWithdrawn && defence.correctedAt({ when: visit.formatDayAndTime(correctedAt) }),
  ];
  return (
    <ol class="steps">
      <li>
        {isWithdrawn && <p>{defence.withdrawnBy(signed(reporter, correctedAt ?? reportedAt))}</p>}
        {statement !== null && <UserText>{people.said({ text: statement })}</UserText>}
        {statement === null && !isWithdrawn && report.agreedAt !== null && <p>{incidents.finding.hidden}</p>}
        <span class="soft small">{facts.filter(Boolean).join(' ')}</span>
      </li>
      {corroborators.rows.map(({ by, at, statement: text, isOfEarlierWording, isWithdrawn: isTakenBack }) => (
        <li>
          {isTakenBack && <p>{defence.withdrawn}</p>}
          {text !== null && <UserText>{people.said({ text })}</UserText>}
          <span class="soft small">
            {defence.confirmedBy(signed(by, at))} {isOfEarlierWording && defence.ofEarlierWording}
          </span>
        </li>
      ))}
    </ol>
  );
}

function EarlierWordings({ visit, report: { key, wordings } }: Props) {
  const { defence, people } = visit.words;
  const earlier = wordings.slice(0, -1).filter(({ text }) => text !== null);
  if (earlier.length === 0) return null;
  return (
    <details id={`earlier-${key}`} class="corrected no-print">
      <summary>{defence.earlier}</summary>
      {earlier.toReversed().map(({ text, at, occurredAt }) => (
        <div>
          <UserText>{people.said({ text: text ?? '' })}</UserText>
          <p class="soft">
            {visit.say.dayAndTime(at)}.{' '}
            {occurredAt !== null && defence.happened({ when: visit.say.moment(occurredAt) })}
          </p>
        </div>
      ))}
    </details>
  );
}

function WitnessLinks({ visit, report: { key, reporter, isWithdrawn, corroborators } }: Props) {
  const { adding, correct, withdraw } = visit.words.defence;
  const isAuthor = reporter === visit.viewer.person;
  const isQuoted = corroborators.rows.some(({ by, statement }) => by === visit.viewer.person && statement !== null);
  return (
    <p class="acts">
      <a href={`/sabotage/${key}/evidence`}>{adding.title}</a>
      {isAuthor && <a href={`/sabotage/${key}/correction`}>{correct.title}</a>}
      {(isAuthor ? !isWithdrawn : isQuoted) && <a href={`/sabotage/${key}/withdrawal`}>{withdraw.title}</a>}
    </p>
  );
}

export function describeReportStatus({ words: { defence } }: Visit, report: ReportSeen['report']): string {
  const ending = findReportEnding(report);
  return ending ? defence.endings[ending] : defence.missing({ count: report.needed - report.corroborations });
}

type WitnessFormProps = Props & { readonly hasField: boolean; readonly takesNotes: boolean };

/**
 * Declining is private and stores no words, so it comes before the field.
 * @param hasField a page has room for one statement, because a field's id is its name
 */
function WitnessForm({ visit, report, part, hasField, takesNotes }: WitnessFormProps) {
  const { defence } = visit.words;
  const isAsked = part === 'asked';
  return (
    <details id={`witness-${report.key}`} class="witness" open={isAsked || visit.refused?.typed.has('statement')}>
      <summary>{defence.didYouSee}</summary>
      <div class="acts">
        {isAsked && (
          <ActionButton action={`/sabotage/${report.key}/saw-nothing`} variant="secondary">
            {defence.sawNothing}
          </ActionButton>
        )}
        {takesNotes && <a href="#note">{defence.addNoteInstead}</a>}
      </div>
      <PostForm id={`confirm-${report.key}`} action={`/sabotage/${report.key}/corroborations`}>
        {hasField && (
          <Field visit={visit} name="statement" label={defence.whatYouKnow} hint={defence.whatYouKnowHint} rows={2} />
        )}
        <div class="acts">
          <button class="btn line">{defence.corroborate}</button>
        </div>
      </PostForm>
    </details>
  );
}

const mayConfirm = ({ part }: ReportSeen): boolean => part === 'asked' || part === 'may-confirm';

type SectionsProps = { readonly visit: Visit; readonly reports: readonly ReportSeen[]; readonly isAlone?: boolean };

/** @param isAlone set on a report's own page, which has no form for notes */
export function ReportSections({ visit, reports, isAlone }: SectionsProps) {
  const { defence } = visit.words;
  const sections = reports.map((seen) => {
    const { report, evidence, part } = seen;
    const form = { hasField: seen === reports.find(mayConfirm), takesNotes: !isAlone && report.outcome === null };
    return (
      <Section id={`report-${report.key}`} class="report" title={describeReportStatus(visit, report)}>
        {report.isSuspected && <p class="soft">{defence.onlyTheDamage}</p>}
        <Witnesses visit={visit} {...seen} />
        <EarlierWordings visit={visit} {...seen} />
        {evidence.length > 0 && <EvidenceList visit={visit} files={evidence} />}
        {part === 'witness' && <WitnessLinks visit={visit} {...seen} />}
        {mayConfirm(seen) && <WitnessForm visit={visit} {...seen} {...form} />}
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
export function SabotageReportPage({ visit, today, ...seen }: Props & { readonly today: Finding | undefined }) {
  const { defence } = visit.words;
  return (
    <div class="slim">
      <LaterEnding visit={visit} was={findingOfReport(seen.report)} is={today} href={`/sabotage/${seen.report.key}`} />
      <Headline actions={<More visit={visit}>{listLinksAfterSabotage(visit, [seen])}</More>}>
        <b>{reportTitle(visit, seen.report)}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ statement: defence.whatYouKnow }} />
      <ReportSections visit={visit} reports={[seen]} isAlone />
    </div>
  );
}

export function AddEvidencePage({ visit, report, back }: Props & { readonly back: string }) {
  const { adding } = visit.words.defence;
  return (
    <div class="slim">
      <p class="when">
        <a href={back}>{reportTitle(visit, report)}</a>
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
