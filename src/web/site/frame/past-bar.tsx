// The bar above a page of the past: which moment is read, the steps to either side, and the way back.
import { toPlainText } from '#messages';
import type { Mark, Replay } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';

const SUBJECT = ['about', 'show', 'q'];
const FIGURE = ['from', 'to', 'compare', 'measure', 'material', 'materials', 'unit', 'party', 'protocol', 'outsiders'];

/** The parameters that say what a page is about. They stay when the reader goes to another moment. */
export const keptQuery = ({ query }: Visit): [string, string][] =>
  [...SUBJECT, ...FIGURE].flatMap((name): [string, string][] =>
    query[name] === undefined ? [] : [[name, query[name]]],
  );

/** The page as of a log position, or as it is now. */
export function pathAt(visit: Visit, position?: number): string {
  const query = new URLSearchParams(keptQuery(visit));
  if (position !== undefined) query.set('asOf', String(position));
  return query.size === 0 ? visit.path : `${visit.path}?${query.toString()}`;
}

interface Props {
  readonly visit: Visit;
  readonly marks: readonly Mark[];
  readonly replay: Replay | undefined;
}

function renderSteps(visit: Visit, { previous, next }: Replay) {
  const renderStep = (rel: string, at: number | undefined, label: string) =>
    at !== undefined && (
      <a rel={rel} href={pathAt(visit, at)}>
        <span>{label}</span>
      </a>
    );
  const { record } = visit.words;
  return [renderStep('prev', previous, record.previous), renderStep('next', next, record.next)];
}

function renderNearestMarks(visit: Visit, marks: readonly Mark[]) {
  const renderMark = (rel: string, mark: Mark | undefined, label: string) =>
    mark && (
      <a rel={rel} href={pathAt(visit, mark.at)}>
        <small>
          {label} · {visit.say.day(mark.time)}
        </small>{' '}
        {mark.title}
      </a>
    );
  const inOrder = marks.toSorted((a, b) => a.at - b.at);
  const before = inOrder.findLast(({ at }) => at < visit.position);
  const after = inOrder.find(({ at }) => at > visit.position);
  const { frame } = visit.words;
  return [renderMark('prev', before, frame.before), renderMark('next', after, frame.after)];
}

export function PastBar({ visit, marks, replay }: Props) {
  const { words, say, now } = visit;
  const day = say.dayAndYear(now);
  const weekday = say.full(now).replace(day, '');
  const steps = replay ? renderSteps(visit, replay) : renderNearestMarks(visit, marks);
  return (
    <>
      <div class="past">
        <p>
          {words.frame.reading}{' '}
          <b>
            <span class="weekday">{weekday}</span>
            {day}, {say.time(now)}
          </b>
        </p>
        <a class="btn" href={pathAt(visit)}>
          {words.frame.backToNow}
        </a>
      </div>
      {replay?.latest && <p class="past-entry">{toPlainText(replay.latest)}</p>}
      {steps.some(Boolean) && <div class="past-steps">{steps}</div>}
    </>
  );
}
