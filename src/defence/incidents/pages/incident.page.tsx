// The page of one incident: what to do first, whom to call and who is coming. The rest follows, mostly folded.
import { toChildArray, type ComponentChildren } from 'preact';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import { EmergencyCallButton, PlanAdvice, SafetyAdvice } from './advice.tsx';
import { KnownFold, NoteFold, type KnownProps } from './known.tsx';
import { LocationForm } from './location.page.tsx';
import type { AlarmSite } from './sites.ts';
import { incidentTitle, kindsByUrgency } from './subject.ts';

interface Props extends KnownProps {
  readonly site: AlarmSite | undefined;
  /** The sites to choose from, if the page should ask where the incident is. */
  readonly sitesToChoose: readonly AlarmSite[] | undefined;
  readonly number: string | null;
  readonly coming: ComponentChildren;
  /** The countdowns, tasks and calls for help. They are folded once the incident is closed. */
  readonly work: ComponentChildren;
  /** The sabotage reports, the hold and the live page. */
  readonly aside: ComponentChildren;
  readonly folds: ComponentChildren;
  readonly actions: ComponentChildren;
}

const FirstSteps = ({ visit, row, site, number }: Props) => (
  <section class="night first-steps">
    <h2 class="unseen">{visit.words.incidents.advice.title}</h2>
    {kindsByUrgency(row).map((kind) => (
      <SafetyAdvice visit={visit} kind={kind} number={number} />
    ))}
    <PlanAdvice visit={visit} plan={site?.plan} />
  </section>
);

function IncidentOutcomeSection({ visit, row, site }: Props) {
  const { outcome: words, states } = visit.words.incidents;
  const isFalseAlarm = row.state === 'false-alarm';
  const details = [
    [isFalseAlarm ? words.reason : words.cause, row.cause],
    [words.lost, row.lost],
    [words.change, row.change],
  ] as const;
  return (
    <Section class="outcome" title={isFalseAlarm ? states['false-alarm'] : words.title}>
      <p class="soft">
        {words.by({ name: visit.name(row.closedBy ?? ''), when: visit.say.dayAndTime(row.closedAt ?? row.openedAt) })}
      </p>
      {details.map(
        ([label, text]) =>
          text !== null && (
            <>
              <h3>{label}</h3>
              <UserText>{text}</UserText>
            </>
          ),
      )}
      {row.lost !== null && site && !visit.isPast && (
        <p class="soft">
          {words.stock} <a href={site.href}>{site.name}</a>
        </p>
      )}
    </Section>
  );
}

export function IncidentPage(props: Props) {
  const { visit, row, sitesToChoose, number } = props;
  const { incidents: words, defence } = visit.words;
  const isOpen = row.state === 'open';
  const detail = (
    <>
      {words.list.raisedBy({ name: visit.name(row.by), when: visit.formatDayAndTime(row.openedAt) })}{' '}
      {sitesToChoose && (
        <a href="#where">
          <b>{words.location.title}</b>
        </a>
      )}
    </>
  );
  const labels = { text: words.known.text, evidence: words.known.photo, statement: defence.whatYouKnow };
  return (
    <div class="incident">
      {isOpen && row.kinds.includes('hurt') && <EmergencyCallButton visit={visit} number={number} />}
      <Headline detail={detail}>
        <b>{incidentTitle(visit, row)}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={labels} />
      <div class="two flush">
        <div>
          {isOpen ? <FirstSteps {...props} /> : <IncidentOutcomeSection {...props} />}
          {props.coming}
          {sitesToChoose && <LocationForm visit={visit} row={row} sites={sitesToChoose} />}
          {isOpen && props.work}
        </div>
        <div>
          {props.aside}
          <section class="fold folds">
            {!isOpen && toChildArray(props.work).length > 0 && (
              <details>
                <summary>{words.outcome.done}</summary>
                {props.work}
              </details>
            )}
            <KnownFold {...props} />
            <NoteFold {...props} />
            {props.folds}
          </section>
          {props.actions}
        </div>
      </div>
    </div>
  );
}
