// What is known about an incident: its alarms and notes, and the form for adding a note.
import { EvidenceList } from '#web/kit/evidence.tsx';
import { EvidenceUploadField } from '#web/kit/file.tsx';
import { Field, PostForm } from '#web/kit/form.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import type { EvidenceRow } from '../../defence-log/index.ts';
import type { AlarmRow, IncidentRow, NoteRow } from '../index.ts';

export interface KnownProps {
  readonly visit: Visit;
  readonly row: IncidentRow;
  readonly alarms: readonly AlarmRow[];
  readonly notes: readonly NoteRow[];
  readonly fileOf: (hash: string) => EvidenceRow | undefined;
}

function AlarmEntry({ visit, row, alarms, alarm }: KnownProps & { readonly alarm: AlarmRow }) {
  const { known: words, kinds, location: place } = visit.words.incidents;
  const { by, kind, at, tappedAt, sabotage, contacts, repeats, incident, location, passedOn, lockedPhoneOf } = alarm;
  const name =
    lockedPhoneOf === null ? visit.capitalisedName(by) : words.lockedPhone({ name: visit.name(lockedPhoneOf) });
  const isJoining = incident !== row.key && alarms.findLast((one) => one.incident === incident) === alarm;
  const names = visit.say.list(contacts.map((person) => visit.name(person)));
  return (
    <li>
      {sabotage === null ? (
        <b>{passedOn ? words.located({ name, place: location ?? '' }) : words.raised({ name, what: kinds[kind] })}</b>
      ) : (
        <b>{words.reported({ name })}</b>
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

function NoteEntry({ visit, fileOf, note: { by, at, text, evidence } }: KnownProps & { readonly note: NoteRow }) {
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

/** Stays folded while there are only alarms, which the headline already tells. */
export function KnownFold(props: KnownProps) {
  const { visit, row, alarms, notes } = props;
  const entries = [...alarms, ...notes].toSorted((a, b) => a.since - b.since);
  return (
    <details id="known" open={notes.length > 0 && row.state === 'open'}>
      <summary>{visit.words.incidents.known.title}</summary>
      <ul class="news">
        {entries.map((one) =>
          'kind' in one ? <AlarmEntry {...props} alarm={one} /> : <NoteEntry {...props} note={one} />,
        )}
      </ul>
    </details>
  );
}

export function NoteFold({ visit, row }: KnownProps) {
  const { known: words } = visit.words.incidents;
  const wasRefused = visit.refused?.typed.has('text') === true;
  if (visit.isPast || !visit.viewer.member || (row.state !== 'open' && !wasRefused)) return null;
  return (
    <details open={wasRefused}>
      <summary>{words.addNote}</summary>
      <PostForm action={`/incidents/${row.key}/notes`}>
        <Field visit={visit} name="text" label={words.text} rows={3} />
        <EvidenceUploadField visit={visit} label={words.photo} />
        <div class="acts">
          <button class="btn line">{words.add}</button>
        </div>
      </PostForm>
    </details>
  );
}
