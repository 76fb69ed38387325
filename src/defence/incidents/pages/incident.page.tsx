// The page of one incident: what to do first, whom to call and who is coming. The rest follows, mostly folded.
import { toChildArray, type ComponentChildren } from 'preact';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { EmergencyCallButton, PlanAdvice, SafetyAdvice } from './advice.tsx';
import { KnownFold, NoteFold, type KnownProps } from './known.tsx';
import { LocationForm } from './location.page.tsx';
import { IncidentOutcomeSection, type OutcomeProps } from './outcome.tsx';
import type { AlarmSite } from './sites.ts';
import { incidentTitle, kindsByUrgency } from './subject.ts';

interface Props extends KnownProps, OutcomeProps {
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

export function IncidentPage(props: Props) {
  const { visit, row, sitesToChoose, number } = props;
  const { incidents: words, defence } = visit.words;
  const isOpen = row.state === 'open';
  const phoneOf = props.alarms.find(({ by }) => by === row.by)?.lockedPhoneOf;
  const detail = (
    <>
      {words.list[phoneOf ? 'raisedFrom' : 'raisedBy']({
        name: visit.name(phoneOf ?? row.by),
        when: visit.formatDayAndTime(row.openedAt),
      })}{' '}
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
