// The bar above a page of the past: which moment is read, the steps to either side, and the way back.
import { toPlainText, type Sentence } from '#messages';
import type { Visit } from '../visit.ts';
import type { Mark } from './core.tsx';

/** The history of what a page is about. A page of the present has only its `path`. */
export interface Replay {
  readonly path: string;
  /** What had happened last at the moment that is read. */
  readonly latest?: Sentence | undefined;
  /** Positions of the entries before and after that moment. */
  readonly previous?: number | undefined;
  readonly next?: number | undefined;
}

/** The page as it is now. A page of the record stays with its subject. */
export const presentPath = ({ path, query: { about } }: Visit): string =>
  about === undefined ? path : `${path}?about=${encodeURIComponent(about)}`;

function Steps({ visit: { words, path }, replay }: { readonly visit: Visit; readonly replay: Replay }) {
  const { latest, previous, next } = replay;
  return (
    <>
      {previous !== undefined && (
        <a rel="prev" href={`${path}?asOf=${previous}`}>
          {words.record.previous}
        </a>
      )}
      {next !== undefined && (
        <a rel="next" href={`${path}?asOf=${next}`}>
          {words.record.next}
        </a>
      )}
      {latest && <p class="latest">{toPlainText(latest)}</p>}
    </>
  );
}

function Marks({ visit, marks }: { readonly visit: Visit; readonly marks: readonly Mark[] }) {
  const { words, position, path } = visit;
  const inOrder = marks.toSorted((a, b) => a.at - b.at);
  const [before, after] = [inOrder.findLast(({ at }) => at < position), inOrder.find(({ at }) => at > position)];
  return (
    <>
      {before && <a href={`${path}?asOf=${before.at}`}>{words.frame.before({ title: before.title })}</a>}
      {after && <a href={`${path}?asOf=${after.at}`}>{words.frame.after({ title: after.title })}</a>}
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
      <a class="btn" href={presentPath(visit)}>
        {words.frame.backToNow}
      </a>
    </div>
  );
}
