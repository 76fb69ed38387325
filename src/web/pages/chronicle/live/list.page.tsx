// The list of live pages.
import type { LiveHeading } from '#chronicle/live/live.service.ts';
import { mayWrite } from '#chronicle/media';
import type { Page } from '#runtime';
import { WhoMayPublishNote } from '../media/who-writes.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { livePath } from './paths.ts';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';

function LivePageLinks({ visit, pages }: { readonly visit: Visit; readonly pages: readonly LiveHeading[] }) {
  return (
    <List>
      {pages.map(({ key, title, sentence }) => (
        <ListItem title={sentence} href={visit.to(livePath(key))} detail={title ?? visit.words.live.incident} />
      ))}
    </List>
  );
}

export function LivePageListPage({ visit, pages }: { readonly visit: Visit; readonly pages: Page<LiveHeading> }) {
  const words = visit.words.live;
  const { on = [], ended = [] } = Object.groupBy(pages.rows, ({ state }) => state);
  return (
    <div class="chronicle">
      <Headline detail={mayWrite(visit) && !visit.isPast && words.list.how}>
        {on.length === 0 ? words.list.none : words.states.on}
      </Headline>
      {on.length > 0 && (
        <section>
          <LivePageLinks visit={visit} pages={on} />
        </section>
      )}
      {ended.length > 0 && (
        <Section title={words.list.earlier}>
          <LivePageLinks visit={visit} pages={ended} />
        </Section>
      )}
      <Pager visit={visit} next={pages.next} path="/live" class="acts" button />
      <WhoMayPublishNote visit={visit} />
    </div>
  );
}
