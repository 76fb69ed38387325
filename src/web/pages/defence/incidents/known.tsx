// What is known about an incident: its alarms and notes, who was alerted, and the form for adding a note.
import { type Instant, after } from '#kernel';
import { EvidenceList } from '#web/kit/evidence.tsx';
import { EvidenceUploadField } from '#web/kit/file.tsx';
import { Field, PostForm } from '#web/kit/form.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import type { EvidenceRow } from '#defence/defence-log';
import type { AlarmRow, DepartureRow, IncidentRow, NoteRow } from '#defence/incidents';
import { incidentTitle } from './subject.ts';

export interface Moment {
  readonly at: Instant;
  readonly what: string;
  /** Somebody's own words. */
  readonly said?: string | null;
}

export interface KnownProps {
  readonly visit: Visit;
  readonly row: IncidentRow;
  readonly alarms: readonly AlarmRow[];
  readonly departures: readonly DepartureRow[];
  readonly notes: readonly NoteRow[];
  readonly fileOf: (hash: string) => EvidenceRow | undefined;
  /** The keys of the notes whose words a report no longer has. */
  readonly outdatedNotes: readonly string[];
  /** The hashes of the files that the page shows with a report, and so not again with a note. */
  readonly filesInReports: readonly string[];
  /** Who was alerted and who answered, in order. */
  readonly callout: readonly Moment[];
}

type Raising = Pick<AlarmRow, 'by' | 'kind'> & Partial<Pick<AlarmRow, 'lockedPhoneOf' | 'device' | 'reading'>>;

/** Who raised which alarm, without a full stop. */
export function describeRaising(visit: Visit, { by, kind, lockedPhoneOf, device, reading }: Raising): string {
  const { known: words, kinds } = visit.words.incidents;
  if (device) return words.fromDevice({ device, what: kinds[kind], reading: reading ?? undefined });
  const name = lockedPhoneOf ? words.lockedPhone({ name: visit.name(lockedPhoneOf) }) : visit.capitalisedName(by);
  return words.raised({ name, what: kinds[kind] });
}

/** Who did what, without a full stop. */
export function describeAlarm(visit: Visit, alarm: AlarmRow): string {
  const { by, kind, sabotage, location, passedOn } = alarm;
  const { known: words } = visit.words.incidents;
  if (sabotage !== null)
    return words[kind === 'sabotage' ? 'reported' : 'madeReport']({ name: visit.capitalisedName(by) });
  return passedOn
    ? words.located({ name: visit.capitalisedName(by), place: location ?? '' })
    : describeRaising(visit, alarm);
}

/** Who moved which alarm away, without a full stop. */
export const describeDeparture = (visit: Visit, { by, kinds, location }: DepartureRow): string =>
  visit.words.incidents.known.movedAway({
    name: visit.capitalisedName(by),
    alarm: incidentTitle(visit, { kinds, location }),
  });

/** An alarm with its repeats, if it has any. */
type AlarmSeries = AlarmRow & { readonly count: number; readonly last: AlarmRow };

/** After a longer pause, the same alarm is news again. */
const SERIES_PAUSE = { hours: 1 };

/** Somebody's repeats are one entry. */
export function joinRepeats(alarms: readonly AlarmRow[]): AlarmSeries[] {
  const all: (AlarmRow & { count: number; last: AlarmRow })[] = [];
  const running = new Map<string, (typeof all)[number]>();
  for (const alarm of alarms) {
    const { key, incident, by, kind, location, sabotage, passedOn, tappedAt } = alarm;
    const same = (sabotage ?? tappedAt ?? alarm.device ?? passedOn) ? key : [incident, by, kind, location].join();
    const series = running.get(same);
    if (series && alarm.at < after(series.last.at, SERIES_PAUSE))
      Object.assign(series, { count: series.count + 1, last: alarm });
    else {
      const begun = { ...alarm, count: 1, last: alarm };
      running.set(same, begun);
      all.push(begun);
    }
  }
  return all;
}

export const describeRepeats = ({ words, say }: Visit, { count, last }: AlarmSeries): string =>
  count > 1 ? ` ${words.incidents.known.again({ count, when: say.dayAndTime(last.at) })}` : '';

function AlarmEntry({ visit, alarm }: KnownProps & { readonly alarm: AlarmSeries }) {
  const { known: words } = visit.words.incidents;
  const { at, tappedAt } = alarm;
  return (
    <li>
      <b>{describeAlarm(visit, alarm)}</b>
      <span>
        {visit.say.dayAndTime(at)}.{describeRepeats(visit, alarm)}{' '}
        {tappedAt !== null && `${words.late({ when: visit.say.dayAndTime(tappedAt) })} `}
        {alarm.repeats && `${alarm.sabotage === null ? words.repeats : words.silent} `}
      </span>
    </li>
  );
}

function NoteEntry({
  visit,
  row,
  fileOf,
  outdatedNotes,
  filesInReports,
  note,
}: KnownProps & { readonly note: NoteRow }) {
  const { key, incident, by, at, text, evidence, isWithdrawn } = note;
  const { known: words, finding } = visit.words.incidents;
  const isOutdated = outdatedNotes.includes(key);
  const files = evidence.flatMap((hash) => (filesInReports.includes(hash) ? [] : (fileOf(hash) ?? [])));
  if (text === null && !isWithdrawn && evidence.length > 0 && files.length === 0) return null;
  return (
    <li>
      {isOutdated ? (
        <details id={`note-${key}`} class="corrected">
          <summary>{words.outdated}</summary>
          <UserText>{text}</UserText>
        </details>
      ) : (
        text !== null && <UserText>{text}</UserText>
      )}
      {isWithdrawn && <p class="soft">{visit.words.defence.withdrawn}</p>}
      {text === null && !isWithdrawn && evidence.length === 0 && (
        <p class="soft">{row.agreedAt === null ? words.erased : finding.hidden}</p>
      )}
      {files.length > 0 && <EvidenceList visit={visit} files={files} isCredited />}
      <span>
        {visit.capitalisedName(by)}, {visit.say.dayAndTime(at)}{' '}
        {text !== null && by === visit.viewer.person && !visit.isPast && (
          <a href={`/incidents/${incident}/notes/${key}/withdrawal`}>{visit.words.incidents.withdrawNote.title}</a>
        )}
      </span>
    </li>
  );
}

const CalloutFold = ({ visit, callout }: KnownProps) =>
  callout.length === 0 ? null : (
    <details>
      <summary id="alerted">{visit.words.incidents.timeline.callout}</summary>
      <ul class="news">
        {callout.map(({ at, what, said }) => (
          <li>
            {what} {said && <UserText>{visit.words.people.said({ text: said })}</UserText>}
            <span>{visit.say.dayAndTime(at)}</span>
          </li>
        ))}
      </ul>
    </details>
  );

/**
 * Stays folded while there are only alarms, which the headline already tells. The first note changes its class, so that
 * it unfolds on a page that updates itself.
 */
export function KnownFold(props: KnownProps) {
  const { visit, row, alarms, notes } = props;
  const entries = [...joinRepeats(alarms), ...notes].toSorted((a, b) => Number(a.key) - Number(b.key));
  return (
    <>
      <details class={notes.length > 0 ? 'with-notes' : 'alarms-only'} open={notes.length > 0 && row.state === 'open'}>
        <summary id="known">{visit.words.incidents.known.title}</summary>
        <ul class="news">
          {entries.map((one) =>
            'kind' in one ? <AlarmEntry {...props} alarm={one} /> : <NoteEntry {...props} note={one} />,
          )}
        </ul>
      </details>
      <CalloutFold {...props} />
    </>
  );
}

export function NoteFold({ visit, row }: KnownProps) {
  const { known: words } = visit.words.incidents;
  const wasRefused = visit.refused?.typed.has('text') === true;
  if (visit.isPast || !visit.viewer.member || (row.state !== 'open' && !wasRefused)) return null;
  return (
    <details id="note" open={wasRefused}>
      <summary>{words.addNote}</summary>
      <PostForm action={`/incidents/${row.key}/notes`}>
        <Field visit={visit} name="text" label={words.text} hint={words.noSuspect} rows={3} />
        <EvidenceUploadField visit={visit} label={words.photo} />
        <div class="acts">
          <button class="btn line">{words.add}</button>
        </div>
      </PostForm>
    </details>
  );
}
