import type { ComponentChildren } from 'preact';
import type { EvidenceRow, SabotageReport } from '../../defence-log/index.ts';
import { sessionKindsCallableBy } from '#governance';
import { RaiseBarrierLinks } from '#governance/sessions/pages/mandates/barriers.page.tsx';
import { mayPropose } from '#governance/enactment/pages/guardian.ts';
import { ProposeRallyLink } from '#governance/sessions/pages/mandates/mandates.page.tsx';
import type { Sentence } from '#messages';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { EvidenceList } from '#web/kit/evidence.tsx';
import { EvidenceUploadField } from '#web/kit/file.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { findReportEnding, sabotageSiteName, type CorroborationObstacle } from './report.ts';

export interface ReportSeen {
  readonly report: SabotageReport;
  readonly evidence: readonly EvidenceRow[];
  readonly noWitness: CorroborationObstacle | undefined;
  /** Whether the reader has said that they saw nothing. */
  readonly sawNothing: boolean;
  /** The link to the incident that the report opened or joined. */
  readonly incident?: ComponentChildren;
}

/** The report's evidence files, which only members see. The reporter and the witnesses can add more. */
function SabotageEvidenceSection({
  visit,
  seen: { report, evidence, noWitness },
}: {
  readonly visit: Visit;
  readonly seen: ReportSeen;
}) {
  const { defence } = visit.words;
  const mayAdd = noWitness === 'reporter' || noWitness === 'witness';
  if (evidence.length === 0 && !mayAdd) return null;
  return (
    <Section id="files" title={defence.evidence}>
      <EvidenceList visit={visit} files={evidence} />
      {mayAdd ? (
        <PostForm action={`/sabotage/${report.key}/evidence`}>
          <EvidenceUploadField visit={visit} label={defence.adding.label} required />
          <div class="acts">
            <button class="btn line">{defence.adding.act}</button>
          </div>
        </PostForm>
      ) : (
        !visit.isPast && <p class="soft">{defence.adding.who}</p>
      )}
    </Section>
  );
}

function WitnessesSection({ visit, report }: { readonly visit: Visit; readonly report: SabotageReport }) {
  const {
    words: { defence },
    say,
  } = visit;
  const missing = report.needed - report.corroborations;
  return (
    <Section title={defence.witnesses}>
      <ol class="steps">
        <li>
          <b>{visit.name(report.reporter)}</b>
          {defence.reported({ when: say.dayAndTime(report.reportedAt) })}
        </li>
        {report.corroborators.rows.map(({ by, statement, at }) => (
          <li>
            <b>{visit.name(by)}</b>
            {statement === null ? (
              defence.confirms
            ) : (
              <UserText as="span">{visit.words.people.said({ text: statement })}</UserText>
            )}{' '}
            <span class="soft">{say.dayAndTime(at)}</span>
          </li>
        ))}
        {report.awaitsWitnesses && (
          <li class="next">
            <b>{defence.missing({ count: missing })}</b>
            {defence.thenConfirmed}
          </li>
        )}
      </ol>
    </Section>
  );
}

function CorroborationForm({ visit, report, noWitness, sawNothing }: { readonly visit: Visit } & ReportSeen) {
  const {
    words: { defence },
  } = visit;
  // Show nothing when viewing the past, or if the report is settled: the page's heading already says so.
  if (noWitness === 'past' || noWitness === 'confirmed' || report.outcome === 'false-alarm') return null;
  if (noWitness !== undefined)
    return (
      <section>
        <p>{defence.noWitness[noWitness]}</p>
      </section>
    );
  const isAsked = report.awaitsWitnesses && !sawNothing;
  return (
    <Section class={isAsked ? 'yours' : ''} title={defence.didYouSee}>
      {sawNothing && <p>{defence.saidNothing}</p>}
      <PostForm action={`/sabotage/${report.key}/corroborations`}>
        <Field visit={visit} name="statement" label={defence.whatYouKnow} hint={defence.whatYouKnowHint} rows={3} />
        <div class="acts">
          <button class="btn">{defence.corroborate}</button>
        </div>
      </PostForm>
      {isAsked && (
        <ActionButton action={`/sabotage/${report.key}/saw-nothing`} variant="secondary" class="acts">
          {defence.sawNothing}
        </ActionButton>
      )}
    </Section>
  );
}

/**
 * Links to what the community can do about confirmed sabotage: raise a barrier, call a rally or hold an emergency
 * session.
 */
function SabotageNextSteps({ visit }: { readonly visit: Visit }) {
  const { viewer, community, words } = visit;
  if (!community || !mayPropose(visit)) return null;
  const { next } = words.defence;
  return (
    <Section class="procedure" title={next.title}>
      <p>{next.ways}</p>
      <div class="acts">
        <RaiseBarrierLinks visit={visit} />
        <ProposeRallyLink visit={visit} />
      </div>
      <hr />
      <p>{community.rules.emergency ? next.emergency : next.noEmergency}</p>
      {sessionKindsCallableBy(viewer, community.rules).includes('emergency') && (
        <div class="acts">
          <ButtonLink variant="secondary" href="/sessions/new?kind=emergency">
            {next.call}
          </ButtonLink>
        </div>
      )}
    </Section>
  );
}

function describeReport(visit: Visit, report: SabotageReport): Sentence {
  const { defence } = visit.words;
  const facility = sabotageSiteName(visit, report);
  const ending = findReportEnding(report);
  if (ending) return defence.endingHeadlines[ending]({ facility });
  return defence.waitsForWitnesses({ facility, missing: report.needed - report.corroborations });
}

export function SabotageReportPage({ visit, seen }: { readonly visit: Visit; readonly seen: ReportSeen }) {
  const {
    words: { defence },
    say,
  } = visit;
  const { report } = seen;
  return (
    <>
      <h1>
        <Phrase of={describeReport(visit, report)} />
      </h1>
      <ErrorSummary visit={visit} labels={{ statement: defence.whatYouKnow, evidence: defence.adding.label }} />
      {report.statement !== null && (
        <UserText class="big">{visit.words.people.said({ text: report.statement })}</UserText>
      )}
      <p class="soft">
        {visit.name(report.reporter)}
        {report.occurredAt !== null && `, ${defence.happened({ when: say.moment(report.occurredAt) })}`}
      </p>
      {seen.incident}
      <div class="two">
        <div>
          <CorroborationForm visit={visit} {...seen} />
          {findReportEnding(report) === 'confirmed' && <SabotageNextSteps visit={visit} />}
          <SabotageEvidenceSection visit={visit} seen={seen} />
        </div>
        <div>
          <WitnessesSection visit={visit} report={report} />
        </div>
      </div>
    </>
  );
}
