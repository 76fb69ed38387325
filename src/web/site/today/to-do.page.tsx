// On Today: what waits for the reader, with a button each.
import type { Task } from '#personal/my-page';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Folded } from '#web/kit/folded.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { arrangeToDos, type ToDo } from './to-do.ts';

/** The rest are only counted, until the reader asks for all. */
const MAX_FOLDED = 20;

interface Props {
  readonly visit: Visit;
  readonly toDos: readonly ToDo[];
  /** News about a subject, such as comments, which goes into its row. */
  readonly notes?: ReadonlyMap<string, string | undefined> | undefined;
}

export function Greeting({ visit, count }: { readonly visit: Visit; readonly count: number }) {
  const [name = ''] = visit.name(visit.viewer.person ?? '').split(' ');
  return (
    <span class="greets">
      <Phrase of={visit.words.today.greeting({ name, count })} />
    </span>
  );
}

function describeDeadline(visit: Visit, { kind, deadline }: Task): string | undefined {
  const { today } = visit.words;
  if (deadline === undefined) return undefined;
  if (kind === 'agreements')
    return visit.words.minutes.task.due({ day: visit.say.end.date(deadline), isLate: deadline <= visit.now });
  if (kind !== 'sessions') return today.closes({ when: visit.formatDeadline(deadline) });
  return deadline <= visit.now ? today.begun : today.begins({ when: visit.formatDayAndTime(deadline) });
}

function renderDetails(visit: Visit, { subject, task, others, report }: ToDo, notes: Props['notes']) {
  const { today, defence } = visit.words;
  const lines = [
    describeDeadline(visit, task),
    notes?.get(subject),
    ...others.map(({ title, href }) => (href === task.href ? title : <a href={href}>{title}</a>)),
    report && today.witnesses({ missing: report.needed - report.corroborations }),
  ].filter(Boolean);
  return (
    <>
      {lines.map((line) => (
        <small>{line}</small>
      ))}
      {report && (
        <ActionButton action={`/today/sabotage/${report.sabotage}/saw-nothing`} variant="link">
          {defence.sawNothing}
        </ActionButton>
      )}
    </>
  );
}

function Rows({ visit, toDos, notes, isUrgent }: Props & { readonly isUrgent?: boolean }) {
  return (
    <List>
      {toDos.map((toDo) => (
        <ListItem
          title={
            <>
              <a href={toDo.task.href}>{toDo.task.title}</a>
              {renderDetails(visit, toDo, notes)}
            </>
          }
        >
          {toDo.task.sends ? (
            <ActionButton variant={isUrgent ? 'primary' : 'secondary'} {...toDo.task.sends}>
              {toDo.task.action}
            </ActionButton>
          ) : (
            <ButtonLink variant={isUrgent ? 'primary' : 'secondary'} href={toDo.task.href}>
              {toDo.task.action}
            </ButtonLink>
          )}
        </ListItem>
      ))}
    </List>
  );
}

export function ToDoList({ toDos, ...of }: Props) {
  if (toDos.length === 0) return null;
  const { today } = of.visit.words;
  const { urgent, rows, folded } = arrangeToDos(toDos);
  const showsAll = of.visit.query['waits'] === 'all';
  const areVotes = folded.every(({ task }) => task.kind === 'ballots');
  return (
    <>
      <section class="yours to-do">
        <Rows {...of} toDos={urgent} isUrgent />
      </section>
      {rows.length > 0 && (
        <section class="to-do">
          <Rows {...of} toDos={showsAll ? toDos.slice(urgent.length) : rows} />
          {!showsAll && folded.length > 0 && (
            <Folded label={today[areVotes ? 'moreVotes' : 'more']({ count: folded.length })}>
              <Rows {...of} toDos={folded.slice(0, MAX_FOLDED)} />
              {folded.length > MAX_FOLDED && (
                <p class="foot">
                  <a href="/?waits=all">{today.more({ count: folded.length - MAX_FOLDED })}</a>
                </p>
              )}
            </Folded>
          )}
        </section>
      )}
    </>
  );
}
