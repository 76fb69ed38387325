// The page of one incident: what to do first, whom to call, who is coming and doing what, what is known, and how it ended.
import type { ComponentChildren } from 'preact';
import type { EvidenceRow } from '../../defence-log/index.ts';
import type { AlarmRow, IncidentRow, NoteRow } from '../index.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { EvidenceList } from '#web/kit/evidence.tsx';
import { EvidenceUploadField } from '#web/kit/file.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { EmergencyCallButton, PlanAdvice, SafetyAdvice } from './advice.tsx';
import { LocationForm } from './location.page.tsx';
import type { AlarmSite } from './sites.ts';
import { describeAlarmKinds, kindsByUrgency } from './subject.ts';

interface Props {
  readonly visit: Visit;
  readonly row: IncidentRow;
  readonly site: AlarmSite | undefined;
  /** The sites to choose from, if the page should ask where the incident is. */
  readonly sitesToChoose: readonly AlarmSite[] | undefined;
  readonly number: string | null;
  readonly alarms: readonly AlarmRow[];
  readonly notes: readonly NoteRow[];
  readonly fileOf: (hash: string) => EvidenceRow | undefined;
  readonly mayLocate: boolean;
  readonly mayClose: boolean;
  readonly mayDismiss: boolean;
  /** Other features' sections for the page's two columns. */
  readonly wide: ComponentChildren;
  readonly narrow: ComponentChildren;
}

function FirstStepSection({ visit, row, site, number }: Props) {
  return (
    <Section class="night" title={visit.words.incidents.advice.title}>
      {kindsByUrgency(row).map((kind) => (
        <SafetyAdvice visit={visit} kind={kind} number={number} />
      ))}
      <PlanAdvice visit={visit} plan={site?.plan} />
    </Section>
  );
}

function IncidentOutcomeSection({ visit, row, site }: Props) {
  const { outcome: words } = visit.words.incidents;
  if (row.state === 'open') return null;
  const details: readonly (readonly [string, string | null])[] =
    row.state === 'false-alarm'
      ? [[words.reason, row.cause]]
      : [
          [words.cause, row.cause],
          [words.lost, row.lost],
          [words.change, row.change],
        ];
  return (
    <Section class="outcome" title={words.title}>
      <p class="soft">
        {words.by({ name: visit.name(row.closedBy ?? ''), when: visit.say.dayAndTime(row.closedAt ?? row.openedAt) })}
      </p>
      {details.map(([label, text]) => (
        <>
          <h3>{label}</h3>
          {text === null ? <p class="soft">{words.nothing}</p> : <UserText>{text}</UserText>}
        </>
      ))}
      {row.lost !== null && site && !visit.isPast && (
        <p class="soft">
          {words.stock} <a href={site.href}>{site.name}</a>
        </p>
      )}
    </Section>
  );
}

function AlarmEntry({ visit, row, alarms, alarm }: Props & { readonly alarm: AlarmRow }) {
  const { known: words, kinds, location: place } = visit.words.incidents;
  const { by, kind, at, tappedAt, sabotage, contacts, repeats, incident, location, passedOn } = alarm;
  const name = visit.capitalisedName(by);
  const isJoining = incident !== row.key && alarms.findLast((one) => one.incident === incident) === alarm;
  const names = visit.say.list(contacts.map((person) => visit.name(person)));
  return (
    <li>
      {sabotage === null ? (
        <b>{passedOn ? words.located({ name, place: location ?? '' }) : words.raised({ name, what: kinds[kind] })}</b>
      ) : (
        <a href={visit.to(`/sabotage/${sabotage}`)}>{words.reported({ name })}</a>
      )}
      <span>
        {visit.say.dayAndTime(at)}. {tappedAt !== null && `${words.late({ when: visit.say.dayAndTime(tappedAt) })} `}
        {repeats ? words.repeats : contacts.length > 0 ? words.forContacts({ names }) : words.forOfficers}{' '}
        {isJoining && row.state === 'open' && !visit.isPast && (
          <a href={`/incidents/${incident}/place`}>{place.wrong}</a>
        )}
      </span>
    </li>
  );
}

function NoteEntry({ visit, fileOf, note: { by, at, text, evidence } }: Props & { readonly note: NoteRow }) {
  return (
    <li>
      {text !== null && <UserText>{text}</UserText>}
      {text === null && evidence.length === 0 && <p class="soft">{visit.words.incidents.known.erased}</p>}
      {evidence.length > 0 && (
        <EvidenceList visit={visit} files={evidence.flatMap((hash) => fileOf(hash) ?? [])} isCredited />
      )}
      <span>
        {visit.capitalisedName(by)}, {visit.say.dayAndTime(at)}
      </span>
    </li>
  );
}

function IncidentTimeline(props: Props) {
  const { visit, row, alarms, notes } = props;
  const { known: words } = visit.words.incidents;
  const entries = [...alarms, ...notes].toSorted((a, b) => a.since - b.since);
  return (
    <Section id="known" title={words.title}>
      <ul class="news">
        {entries.map((one) =>
          'kind' in one ? <AlarmEntry {...props} alarm={one} /> : <NoteEntry {...props} note={one} />,
        )}
      </ul>
      {!visit.isPast && visit.viewer.member && (row.state === 'open' || visit.refused) && (
        <PostForm action={`/incidents/${row.key}/notes`}>
          <Field visit={visit} name="text" label={words.text} rows={3} />
          <EvidenceUploadField visit={visit} label={words.photo} />
          <div class="acts">
            <button class="btn line">{words.add}</button>
          </div>
        </PostForm>
      )}
    </Section>
  );
}

function CloseIncidentButtons({ visit, row, mayClose, mayDismiss }: Props) {
  const { closing: words, close, falseAlarm } = visit.words.incidents;
  if (row.state !== 'open' || visit.isPast) return null;
  return (
    <Section title={words.title}>
      {!mayClose && <p class="quote">{words.whoCan}</p>}
      {mayDismiss && (
        <p class="acts">
          {mayClose && (
            <ButtonLink variant="secondary" href={`/incidents/${row.key}/closure`}>
              {close.title}
            </ButtonLink>
          )}
          <ButtonLink variant="secondary" href={`/incidents/${row.key}/false-alarm`}>
            {falseAlarm.title}
          </ButtonLink>
        </p>
      )}
    </Section>
  );
}

export function IncidentPage(props: Props) {
  const { visit, row, site, sitesToChoose, number, mayLocate } = props;
  const { incidents: words } = visit.words;
  const isOpen = row.state === 'open';
  return (
    <div class="incident">
      {isOpen && row.kinds.includes('hurt') && <EmergencyCallButton visit={visit} number={number} />}
      <p class="when">
        <a href={visit.to('/incidents')}>{words.title}</a> ·{' '}
        {site && (
          <>
            <a href={visit.to(site.href)}>{site.name}</a> ·{' '}
          </>
        )}
        {visit.say.dayAndTime(row.openedAt)}
        {site && mayLocate && (
          <>
            {' '}
            · <a href={`/incidents/${row.key}/place`}>{words.location.wrong}</a>
          </>
        )}
      </p>
      <h1>
        {row.location !== null && `${row.location}: `}
        <b>{describeAlarmKinds(visit, row)}</b>
      </h1>
      {!isOpen && <p class="big">{words.states[row.state]}.</p>}
      <ErrorSummary visit={visit} labels={{ text: words.known.text, evidence: words.known.photo }} />
      <div class="two">
        <div>
          {isOpen ? <FirstStepSection {...props} /> : <IncidentOutcomeSection {...props} />}
          {sitesToChoose && <LocationForm visit={visit} row={row} sites={sitesToChoose} />}
          {props.wide}
        </div>
        <div>
          {props.narrow}
          <IncidentTimeline {...props} />
          <CloseIncidentButtons {...props} />
        </div>
      </div>
    </div>
  );
}
