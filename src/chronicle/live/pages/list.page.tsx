// The list of live pages.
import type { LiveHeading } from '../live.service.ts';
import { mayWrite } from '../../media/index.ts';
import type { Page } from '#runtime';
import { WhoMayPublishNote } from '../../media/pages/who-writes.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { livePath } from './paths.ts';

function LivePageLinks({ visit, pages }: { readonly visit: Visit; readonly pages: readonly LiveHeading[] }) {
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

export function LivePageListPage({ visit, pages }: { readonly visit: Visit; readonly pages: Page<LiveHeading> }) {
  const { live: words, gatherings, incidents } = visit.words;
  const { on = [], ended = [] } = Object.groupBy(pages.rows, ({ state }) => state);
  return (
    <div class="slim">
      <h1>
        <b>{words.title}</b>
      </h1>
      <Section class="lead" title={words.states.on}>
        {on.length === 0 ? <p class="soft">{words.list.none}</p> : <LivePageLinks visit={visit} pages={on} />}
      </Section>
      {ended.length > 0 && (
        <Section title={words.list.earlier}>
          <LivePageLinks visit={visit} pages={ended} />
        </Section>
      )}
      <Pager visit={visit} next={pages.next} path="/live" class="acts" button />
      {visit.viewer.member && !visit.isPast && (
        <Section title={words.open.title}>
          <p>{words.list.how}</p>
          {mayWrite(visit) ? (
            <p class="acts">
              <ButtonLink variant="secondary" href="/gatherings">
                {gatherings.title}
              </ButtonLink>
              <ButtonLink variant="secondary" href="/incidents">
                {incidents.title}
              </ButtonLink>
            </p>
          ) : (
            <WhoMayPublishNote visit={visit} />
          )}
        </Section>
      )}
    </div>
  );
}
