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

function Steps({ visit, replay }: { readonly visit: Visit; readonly replay: Replay }) {
  const { words } = visit;
  const { latest, previous, next } = replay;
  return (
    <>
      {previous !== undefined && (
        <a rel="prev" href={pathAt(visit, previous)}>
          {words.record.previous}
        </a>
      )}
      {next !== undefined && (
        <a rel="next" href={pathAt(visit, next)}>
          {words.record.next}
        </a>
      )}
      {latest && <p class="latest">{toPlainText(latest)}</p>}
    </>
  );
}

function Marks({ visit, marks }: { readonly visit: Visit; readonly marks: readonly Mark[] }) {
  const { words, position } = visit;
  const inOrder = marks.toSorted((a, b) => a.at - b.at);
  const before = inOrder.findLast(({ at }) => at < position);
  const after = inOrder.find(({ at }) => at > position);
  return (
    <>
      {before && <a href={pathAt(visit, before.at)}>{words.frame.before({ title: before.title })}</a>}
      {after && <a href={pathAt(visit, after.at)}>{words.frame.after({ title: after.title })}</a>}
    </>
  );
}

interface Props {
  readonly visit: Visit;
  readonly marks: readonly Mark[];
  readonly replay: Replay | undefined;
}

export function PastBar({ visit, marks, replay }: Props) {
  const { words, say, now } = visit;
  return (
    <div class="past">
      <p>
        {words.frame.reading}{' '}
        <b>
          {say.full(now)}, {say.time(now)}
        </b>
      </p>
      {replay ? <Steps visit={visit} replay={replay} /> : <Marks visit={visit} marks={marks} />}
      <a class="on-phone" href="#core">
        {words.frame.another}
      </a>
      <a class="btn" href={pathAt(visit)}>
        {words.frame.backToNow}
      </a>
    </div>
  );
}
