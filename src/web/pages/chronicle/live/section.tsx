// Sections that link to live pages from other pages.
import type { VNode } from 'preact';
import { gatheringsView } from '#defence/gatherings';
import { after } from '#kernel';
import { liveView, type LiveOccasion } from '#chronicle/live';
import { mayWrite } from '#chronicle/media';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { liveWriterPath, livePath, newLivePagePath } from './paths.ts';
import { List, ListItem } from '#web/kit/list.tsx';
import { findQuietEnd } from '#chronicle/live/quiet.ts';

interface Occasion {
  readonly occasion: LiveOccasion;
  readonly page: string;
  /** True until the gathering or incident is over. */
  readonly isAhead: boolean;
}

/** The live page section on a gathering's or incident's page. It reveals nothing that the delay is still hiding. */
export async function renderLivePageSection(
  visit: Visit,
  { occasion, page, isAhead }: Occasion,
): Promise<VNode | null> {
  const words = visit.words.live;
  const row = (await visit.read(liveView)).page.get(page);
  const writes = mayWrite(visit) && !visit.isPast;
  if (!row && !(isAhead && writes)) return null;
  return (
    <Section class="no-print" title={words.page}>
      {!row && <p>{words.about}</p>}
      <p class="acts">
        {writes && (
          <ButtonLink variant="secondary" href={row ? liveWriterPath(page) : newLivePagePath(occasion, page)}>
            {row ? words.desk.title : words.open.title}
          </ButtonLink>
        )}
        {row && <a href={visit.to(livePath(page))}>{words.read}</a>}
      </p>
    </Section>
  );
}

/**
 * Lists the live pages that the public currently sees as running, for the Today and stories pages. Null if there are
 * none.
 */
export async function renderRunningLivePages(visit: Visit): Promise<VNode | null> {
  const words = visit.words.live;
  const open = (await visit.read(liveView)).page
    .list({ order: 'newest' })
    .rows.filter(({ isOn, switchedAt, delayMinutes }) => {
      const isSwitchPublic = after(switchedAt, { minutes: delayMinutes }) <= visit.now;
      return isSwitchPublic ? isOn : !isOn;
    });
  const quietEnds = await Promise.all(
    open.map((row) => findQuietEnd(row, (view) => visit.read(view), after(visit.now, { minutes: -row.delayMinutes }))),
  );
  const running = open.filter((_, index) => !quietEnds[index]);
  if (running.length === 0) return null;
  const { gathering } = await visit.read(gatheringsView);
  return (
    <Section title={words.states.on}>
      <List>
        {running.map(({ key }) => (
          <ListItem title={gathering.get(key)?.title ?? words.incident} href={visit.to(livePath(key))} />
        ))}
      </List>
    </Section>
  );
}
