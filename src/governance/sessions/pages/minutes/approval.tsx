// What a session starts with: the earlier minutes, their approval, and what is still to do.
import { ActionButton } from '#web/kit/action-button.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { minutesBefore, type AgreementRow, type EarlierMinutes } from '../../minutes/minutes.queries.ts';
import { termsOf } from '../../minutes/minutes.rows.ts';
import type { SessionRow, SessionTables } from '../../sessions.queries.ts';
import { describeTask } from './agreed.tsx';

const MAX_TO_DO = 30;

interface Props {
  readonly visit: Visit;
  readonly tables: SessionTables;
}

export const mayTick = ({ viewer, isPast }: Visit, { who }: AgreementRow): boolean =>
  !isPast && viewer.member && (who === viewer.person || viewer.roles.includes('steward'));

export const EnteredAfterwards = ({ visit, row }: { readonly visit: Visit; readonly row: SessionRow }) =>
  row.enteredAt === null ? null : (
    <p>
      {visit.words.minutes.enteredBy({ day: visit.say.dayAndYear(row.enteredAt), name: visit.name(row.convenedBy) })}
    </p>
  );

export function ApprovalStatus({ visit, tables, session }: Props & { readonly session: string }) {
  const words = visit.words.minutes.approval;
  const { approvedIn, approvedBy } = tables.minutes.require(session);
  if (approvedIn === null || approvedBy === null) return <p>{words.waits}</p>;
  const day = visit.say.day(tables.session.require(approvedIn).beginsAt);
  return <p>{words.done({ day, name: visit.name(approvedBy) })}</p>;
}

interface LastTimeProps extends Props {
  readonly row: SessionRow;
  /** Whether the reader is recorded as present. */
  readonly isPresent: boolean;
}

/** The button that confirms the approval, or why the reader cannot. */
function Approval({ visit, row, isPresent, minutes }: LastTimeProps & Pick<EarlierMinutes, 'minutes'>) {
  const { key, state, revision, writers } = minutes;
  const { viewer, isPast } = visit;
  const words = visit.words.minutes.approval;
  if (state !== 'unapproved' || row.state !== 'open' || !viewer.member || isPast) return null;
  if (writers.includes(viewer.person ?? '')) return <p class="soft no-print">{words.byAnother}</p>;
  if (!isPresent) return <p class="soft no-print">{words.checkInFirst}</p>;
  return (
    <ActionButton
      action={`/sessions/${key}/approval`}
      values={{ approvedIn: row.key, 'revision:number': revision }}
      variant="secondary"
      class="no-print"
    >
      {words.act}
    </ActionButton>
  );
}

function EarlierMinutesList({ list, ...props }: LastTimeProps & { readonly list: readonly EarlierMinutes[] }) {
  const { visit, tables } = props;
  return (
    <ul class="news last-time">
      {list.map(({ row, minutes }) => (
        <li>
          <a href={visit.to(`/sessions/${row.key}/minutes`)}>
            {row.title}, {visit.say.day(row.beginsAt)}
          </a>
          {minutes.state === 'approved' && <ApprovalStatus visit={visit} tables={tables} session={row.key} />}
          <Approval {...props} minutes={minutes} />
        </li>
      ))}
    </ul>
  );
}

export function LastTime(props: LastTimeProps) {
  const { visit, tables, row } = props;
  const { lastTime: words, all } = visit.words.minutes;
  const [last, ...older] = minutesBefore(tables, row);
  const page = tables.agreement.list({ where: { state: 'to-do' }, limit: MAX_TO_DO });
  const toDo = page.rows.filter(({ session }) => session !== row.key);
  return (
    <>
      {last && (
        <Section title={words.title}>
          <EarlierMinutesList {...props} list={[last]} />
          {older.length > 0 && (
            <details class="reply no-print" open={older.some(({ minutes }) => minutes.state === 'approved')}>
              <summary>{words.older({ count: older.length })}</summary>
              <EarlierMinutesList {...props} list={older} />
            </details>
          )}
        </Section>
      )}
      {toDo.length > 0 && (
        <Section title={words.toDo} id="to-do">
          <List>
            {toDo.map((one) => (
              <ListItem
                title={one.text}
                href={visit.to(`/agreements/${one.key}`)}
                detail={describeTask(visit, termsOf(one))}
              >
                {mayTick(visit, one) && (
                  <ActionButton
                    action={`/agreements/${one.key}/done`}
                    values={{ 'done:boolean': 'true', back: row.key }}
                    variant="secondary"
                    class="no-print"
                  >
                    {visit.words.minutes.tick}
                    <span class="unseen">: {one.text}</span>
                  </ActionButton>
                )}
              </ListItem>
            ))}
          </List>
          {page.next !== undefined && <a href={visit.to('/agreements?state=to-do')}>{all.link}</a>}
        </Section>
      )}
    </>
  );
}
