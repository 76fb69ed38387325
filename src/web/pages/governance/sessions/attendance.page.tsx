// The list of members on which a steward ticks off who is present.
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { areManyMembers, type Named } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import type { SessionRow } from '#governance/sessions/sessions.queries.ts';

interface Props {
  readonly visit: Visit;
  readonly seen: {
    readonly row: SessionRow;
    readonly isPossible: boolean;
    /** Whether the ticks change only the list in the minutes. */
    readonly inMinutes: boolean;
    /** `isFixed` marks a member's own check-in at an emergency meeting, which no steward can take back. */
    readonly members: readonly (Named & { readonly isFixed: boolean; readonly isExpected?: boolean })[];
    readonly present: ReadonlySet<string>;
  };
}

const wordsFor = ({ words }: Visit, { state }: SessionRow) =>
  words[state === 'closed' ? 'minutes' : 'sessions'].attendance;

function AttendanceForm({ visit, seen: { row, members, present, inMinutes } }: Props) {
  const { attendance } = visit.words.sessions;
  const usual = row.kind === 'emergency' ? attendance.emergencyHint : attendance.hint;
  const checkedIn = members.flatMap(({ name, isFixed }) => (isFixed ? name : []));
  const isTicked = (id: string, isExpected = false): boolean =>
    present.has(id) || (visit.refused?.typed.has(`present.${id}:boolean`) ?? isExpected);
  return (
    <PostForm action={`/sessions/${row.key}/attendance`}>
      {inMinutes && <input type="hidden" name="inMinutes:boolean" value="true" />}
      <fieldset class="field">
        <legend>{wordsFor(visit, row).legend}</legend>
        <p class="hint">{inMinutes ? visit.words.minutes.attendance.hint : usual}</p>
        {members
          .filter(({ isFixed }) => !isFixed)
          .map(({ id, name, isExpected }) => (
            <label class="tick-box option">
              <input type="checkbox" name={`present.${id}:boolean`} value="true" checked={isTicked(id, isExpected)} />
              {name}
              {present.has(id) && <input type="hidden" name={`before.${id}:boolean`} value="true" />}
            </label>
          ))}
      </fieldset>
      {checkedIn.length > 0 && <p>{attendance.checkedIn({ names: visit.say.list(checkedIn) })}</p>}
      <div class="acts">
        <button class="btn">{attendance.save}</button>
        <a href={`/sessions/${row.key}`}>{visit.words.form.cancel}</a>
      </div>
    </PostForm>
  );
}

export function AttendancePage({ visit, seen }: Props) {
  const { sessions, form } = visit.words;
  return (
    <div class="slim">
      <a class="back" href={visit.to(`/sessions/${seen.row.key}`)}>
        {seen.row.title}
      </a>
      <h1>
        <b>{wordsFor(visit, seen.row).title}</b>
      </h1>
      <ErrorSummary visit={visit} labels={{ present: sessions.attendance.legend }} />
      {seen.isPossible && areManyMembers(visit) && (
        <form action={visit.path} role="search">
          <Field visit={visit} name="search" type="search" label={form.search} value={visit.query['search']} />
          <div class="acts">
            <button class="btn line">{form.find}</button>
          </div>
        </form>
      )}
      {seen.isPossible ? (
        <AttendanceForm visit={visit} seen={seen} />
      ) : (
        <p class="big">{sessions.attendance.notYours}</p>
      )}
    </div>
  );
}
