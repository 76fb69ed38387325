// The page of one incident: what to do first, whom to call and who is coming. The rest follows, mostly folded.
import { toChildArray, type ComponentChildren } from 'preact';
import { findingOf, type IncidentRow } from '#defence/incidents';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { EmergencyCallButton, PlanAdvice, SafetyAdvice } from './advice.tsx';
import { LaterEnding } from './finding.tsx';
import { describeAlarm, describeDeparture, KnownFold, NoteFold, type KnownProps } from './known.tsx';
import { LocationForm } from './location.page.tsx';
import { IncidentOutcomeSection, type OutcomeProps } from './outcome.tsx';
import type { AlarmSite } from './sites.ts';
import { incidentTitle } from './subject.ts';

interface Props extends KnownProps, OutcomeProps {
  /** The incident as it is today, which differs from `row` on a page of the past. */
  readonly today: IncidentRow;
  /** The sites to choose from, if the page should ask where the incident is. */
  readonly sitesToChoose: readonly AlarmSite[] | undefined;
  /** Whether the reader may move one of its alarms to another place. */
  readonly mayMove: boolean;
  readonly number: string | null;
  readonly isEmergency: boolean;
  readonly coming: ComponentChildren;
  /** The countdowns, tasks and calls for help. They are folded once the incident is closed. */
  readonly work: readonly ComponentChildren[];
  readonly losses: ComponentChildren;
  readonly reports: ComponentChildren;
  /** The hold and the live page. */
  readonly aside: ComponentChildren;
  readonly folds: ComponentChildren;
  readonly actions: ComponentChildren;
  readonly account: ComponentChildren;
}

const FirstSteps = ({ visit, row, site, number }: Props) => (
  <section class="night first-steps">
    <h2 class="unseen">{visit.words.incidents.advice.title}</h2>
    <SafetyAdvice visit={visit} kinds={row.kinds} number={number} />
    <PlanAdvice visit={visit} plan={site?.plan} />
  </section>
);

/** Whoever comes to help must see what was measured. The timeline has all of it. */
const LATER_READINGS = 3;

function IncidentHeadline(props: Props) {
  const { visit, row, sitesToChoose, number } = props;
  const { incidents: words } = visit.words;
  const first = props.alarms.find(({ by, passedOn }) => by === row.by && !passedOn);
  const departures = props.departures.filter(({ to }) => props.alarms.every(({ incident }) => incident !== to));
  const phoneOf = first?.lockedPhoneOf;
  const laterReadings = props.alarms
    .filter((alarm) => alarm !== first && alarm.reading !== null)
    .slice(-LATER_READINGS);
  const when = visit.formatDayAndTime(row.openedAt);
  const detail = (
    <>
      {first?.device
        ? words.list.raisedByDevice({ device: first.device, when, reading: first.reading ?? undefined })
        : words.list[phoneOf ? 'raisedFrom' : 'raisedBy']({ name: visit.name(phoneOf ?? row.by), when })}{' '}
      {row.state === 'open' &&
        row.reopenedAt &&
        `${words.finding.reopenedBy({ name: visit.name(row.reopenedBy ?? ''), when: visit.formatDayAndTime(row.reopenedAt) })} `}
      {laterReadings.map((alarm) => `${describeAlarm(visit, alarm)}. `)}
      {departures.map((one) => (
        <>
          <a href={visit.to(`/incidents/${one.to}`)}>{describeDeparture(visit, one)}</a>.{' '}
        </>
      ))}
      {props.mayMove && (
        <a href={`/incidents/${row.key}/place`} class="wrong-place">
          {words.location.wrong}
        </a>
      )}
      {sitesToChoose && (
        <a href="#where">
          <b>{words.location.title}</b>
        </a>
      )}
    </>
  );
  return (
    <>
      {props.isEmergency && row.kinds.includes('hurt') && <EmergencyCallButton visit={visit} number={number} />}
      <Headline detail={detail}>
        <b>{incidentTitle(visit, row)}</b>
      </Headline>
    </>
  );
}

/** An incident that nobody closes mutes its devices, and closing one does not stop a faulty device. */
function DeviceNote({ visit, row, site, alarms }: Props) {
  if (visit.isPast || !site || alarms.every(({ device }) => device === null)) return null;
  const { devices: words } = visit.words.incidents;
  return (
    <section>
      <p>
        {row.state === 'open' && row.reopenedAt === null && `${words.muted} `}
        {words.ifFaulty} <a href={`/devices/${site.key}`}>{words.at({ place: site.name })}</a>
      </p>
    </section>
  );
}

export function IncidentPage(props: Props) {
  const { visit, row, sitesToChoose } = props;
  const { incidents: words, defence } = visit.words;
  const isOpen = row.state === 'open';
  const labels = { text: words.known.text, evidence: words.known.photo, statement: defence.whatYouKnow };
  // Each part updates by itself, so typing in one holds up no other. A refused form's address cannot be fetched again.
  const live = (part: ComponentChildren) => (
    <div data-live={visit.isPast || visit.refused ? undefined : 'in-place'}>{part}</div>
  );
  const done = !isOpen && toChildArray(props.work).length > 0 && (
    <details id="done">
      <summary>{words.outcome.done}</summary>
      {props.work}
    </details>
  );
  return (
    <>
      <div class="incident no-print">
        <LaterEnding visit={visit} was={findingOf(row)} is={findingOf(props.today)} href={`/incidents/${row.key}`} />
        {live(<IncidentHeadline {...props} />)}
        <ErrorSummary visit={visit} labels={labels} />
        <div class="two flush">
          <div>
            {live(isOpen ? props.isEmergency && <FirstSteps {...props} /> : <IncidentOutcomeSection {...props} />)}
            {live((!isOpen || props.isEmergency) && props.coming)}
            {live(sitesToChoose && <LocationForm visit={visit} row={row} sites={sitesToChoose} />)}
            {props.work.map((part) => live(isOpen && part))}
            {live(props.losses)}
            {live(!isOpen && props.reports)}
          </div>
          <div>
            {live(isOpen && props.reports)}
            {live(props.aside)}
            {live(<DeviceNote {...props} />)}
            <section class="fold folds">
              {live([done, <KnownFold {...props} />])}
              {/* Not updated, because that would lose a photo that is being attached. */}
              <NoteFold {...props} />
              {live(props.folds)}
            </section>
            {live(props.actions)}
          </div>
        </div>
      </div>
      {live(props.account)}
    </>
  );
}
