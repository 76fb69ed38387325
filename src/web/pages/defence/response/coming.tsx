// Who is on their way to an incident, and the button for saying so.
import type { ComponentChildren } from 'preact';
import type { IncidentRow } from '#defence/incidents';
import {
  hasUnansweredAlarm,
  listIncidentTasks,
  listNextSteps,
  listResponders,
  type Escalation,
  type ResponseTables,
} from '#defence/response';
import { ActionButton } from '#web/kit/action-button.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { after, type Instant } from '#kernel';
import { formatShortTime } from './task-list.tsx';

/** For this long after setting out, somebody counts as coming. An incident may stay open for much longer. */
const ON_THE_WAY = { hours: 12 };

interface Props {
  readonly visit: Visit;
  readonly tables: ResponseTables;
  readonly incident: IncidentRow;
  readonly parts: readonly IncidentRow[];
  /** Says how many people the alerts have reached. */
  readonly reached: ComponentChildren;
  /** Undefined on a page of the past. */
  readonly escalation: Escalation | undefined;
}

export function WhoIsComing({ visit, tables, incident, parts, reached, escalation }: Props) {
  if (incident.state !== 'open') return null;
  const { coming: words } = visit.words.response;
  const answers = [incident, ...parts].flatMap((one) => listResponders(tables, one));
  const coming = answers.filter(({ by }, index) => answers.findIndex((one) => one.by === by) === index);
  const isFresh = ({ at }: { readonly at: Instant }): boolean => visit.now < after(at, ON_THE_WAY);
  const stillComing = coming.filter(isFresh).length;
  const needsAnswer = escalation !== undefined && hasUnansweredAlarm(escalation);
  const [next] = escalation ? listNextSteps(escalation, visit.now) : [];
  const hasStopped = !next && escalation?.incidents.some(({ escalating }) => escalating.length > 0);
  // Somebody who answered this morning's alarm must be able to answer tonight's.
  const mine = needsAnswer ? undefined : coming.find(({ by }) => by === visit.viewer.person);
  const hasFinishedTask = [incident, ...parts]
    .flatMap((one) => listIncidentTasks(tables, one))
    .some(({ state, by }) => state === 'done' && by === visit.viewer.person);
  const mayBeThere = next !== undefined && (next.alarm.by === visit.viewer.person || hasFinishedTask);
  const mayAnswer = visit.viewer.member && !visit.isPast;
  return (
    <Section
      id="coming"
      class={coming.length === 0 || needsAnswer ? 'coming yours' : 'coming'}
      title={
        coming.length > 0 && needsAnswer
          ? words.unanswered
          : coming.length > 0 && stillComing === 0
            ? words.earlier
            : words.heading({ count: stillComing })
      }
    >
      {coming.length > 0 && (
        <p>
          {visit.say.list(
            coming.map(({ by, at }) =>
              words.since({
                name: visit.nameNotingIfLeft(by, visit.capitalisedName(by)),
                when: formatShortTime(visit, at),
              }),
            ),
          )}
        </p>
      )}
      {reached}
      {mayAnswer && mine && (
        <ActionButton action={`/incidents/${mine.incident}/turn-back`} variant="link" class="acts">
          {words.turnBack.submit}
        </ActionButton>
      )}
      {mayAnswer && !mine && (
        <ActionButton
          action={`/incidents/${incident.key}/on-my-way`}
          variant={mayBeThere || incident.by === visit.viewer.person ? 'secondary' : 'primary'}
          wide
          class="acts"
        >
          {mayBeThere ? words.dealWithIt : words.setOut.submit}
        </ActionButton>
      )}
      {next && <p class="quote">{words.next({ to: next.to, time: visit.say.time(next.due) })}</p>}
      {hasStopped && <p class="quote">{words.noFurther}</p>}
    </Section>
  );
}
