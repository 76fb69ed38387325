// Asks where an incident is: on the incident's page right after the alarm, and on a page of its own to move an alarm.
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { isOwnAlarm, type IncidentRow, type KnownAlarm } from '#defence/incidents';
import { describeRaising } from './known.tsx';
import { SiteField } from './site-field.tsx';
import type { AlarmSite } from './sites.ts';
import { incidentTitle } from './subject.ts';

interface Props {
  readonly visit: Visit;
  readonly row: IncidentRow;
  readonly sites: readonly AlarmSite[];
  /** The alarms that the reader may move. None if the incident has no place yet. */
  readonly alarms?: readonly KnownAlarm[];
}

/** Each alarm has a field of its own, so that a refused form keeps its ticks. */
const fieldOf = ({ key }: KnownAlarm): string => `alarms.at${key}`;

/** Asks only if there is a choice. The reader's own alarms are ticked. */
function AlarmChoice({ visit, alarms = [] }: Props) {
  const labelOf = (alarm: KnownAlarm) => (
    <span>
      {describeRaising(visit, alarm)}
      <span class="hint">{visit.say.dayAndTime(alarm.tappedAt ?? alarm.at)}</span>
    </span>
  );
  const [only] = alarms;
  if (!only) return null;
  if (alarms.length === 1)
    return (
      <p class="moved-alarm">
        <input type="hidden" name={fieldOf(only)} value={only.key} />
        {labelOf(only)}
      </p>
    );
  const isTicked = (alarm: KnownAlarm) =>
    visit.refused?.typed.has(fieldOf(alarm)) ?? isOwnAlarm(alarm, visit.viewer.person ?? '');
  return (
    <fieldset class="moved-alarm">
      <legend>{visit.words.incidents.location.which}</legend>
      {alarms.map((alarm) => (
        <label class="tick-box option">
          <input type="checkbox" name={fieldOf(alarm)} value={alarm.key} checked={isTicked(alarm)} />
          {labelOf(alarm)}
        </label>
      ))}
    </fieldset>
  );
}

export function LocationForm(props: Props) {
  const { visit, row, sites } = props;
  const { location: words } = visit.words.incidents;
  return (
    <PostForm action={`/incidents/${row.key}/place`} id="where" class="yours where-is-it">
      <AlarmChoice {...props} />
      <SiteField visit={visit} label={words.question} sites={sites} />
      <div class="acts">
        <button class="btn wide">{words.submit}</button>
      </div>
    </PostForm>
  );
}

export function LocationPage(props: Props) {
  const { visit, row } = props;
  const { location: words } = visit.words.incidents;
  return (
    <div class="slim">
      <p class="when">
        <a href={`/incidents/${row.key}`}>{incidentTitle(visit, row)}</a>
      </p>
      <h1>
        <b>{row.location === null ? words.title : words.correct}</b>
      </h1>
      <ErrorSummary visit={visit} labels={{ place: words.question, newPlace: words.question }} />
      <LocationForm {...props} />
      {row.location !== null && <p class="quote">{words.consequence}</p>}
    </div>
  );
}
