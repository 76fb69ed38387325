// The list of live pages.
import type { LiveHeading } from '../services/index.ts';
import { mayWrite } from '../../media/index.ts';
import type { Page } from '#runtime';
import { WhoWrites } from '../../media/pages/who-writes.tsx';
import type { Visit } from '#web/visit.ts';
import { livePath } from './paths.ts';

function LiveItems({ visit, pages }: { readonly visit: Visit; readonly pages: readonly LiveHeading[] }) {
  return (
    <ul class="news">
      {pages.map(({ key, title, sentence }) => (
        <li>
          <a href={visit.to(livePath(key))}>{sentence}</a>
          <span>{title ?? visit.words.live.incident}</span>
        </li>
      ))}
    </ul>
  );
}

export function ListPage({ visit, pages }: { readonly visit: Visit; readonly pages: Page<LiveHeading> }) {
  const { live: words, gatherings, incidents, readable } = visit.words;
  const { on = [], ended = [] } = Object.groupBy(pages.rows, ({ state }) => state);
  return (
    <div class="slim">
      <h1>
        <b>{words.title}</b>
      </h1>
      <section class="lead">
        <h2>{words.states.on}</h2>
        {on.length === 0 ? <p class="soft">{words.list.none}</p> : <LiveItems visit={visit} pages={on} />}
      </section>
      {ended.length > 0 && (
        <section>
          <h2>{words.list.earlier}</h2>
          <LiveItems visit={visit} pages={ended} />
        </section>
      )}
      {pages.next !== undefined && (
        <p class="acts">
          <a class="btn line" href={visit.to(`/live?cursor=${encodeURIComponent(pages.next)}`)}>
            {readable.next}
          </a>
        </p>
      )}
      {visit.viewer.member && !visit.isPast && (
        <section>
          <h2>{words.open.title}</h2>
          <p>{words.list.how}</p>
          {mayWrite(visit) ? (
            <p class="acts">
              <a class="btn line" href="/gatherings">
                {gatherings.title}
              </a>
              <a class="btn line" href="/incidents">
                {incidents.title}
              </a>
            </p>
          ) : (
            <WhoWrites visit={visit} />
          )}
        </section>
      )}
    </div>
  );
}
