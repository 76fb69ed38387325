// The header with its sections and search, and the row of tabs under it.
import type { Replay, Tab } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';
import { pathAt } from './past-bar.tsx';
import { SECTIONS, TABS } from './sections.ts';
import { AsOfField } from '#web/kit/as-of-field.tsx';

interface Props {
  readonly visit: Visit;
  readonly offered: readonly Tab[];
  readonly current: Tab | undefined;
}

/** Opens the core. The page is shown as of its latest entry, from where the reader goes back. */
const earlierPath = (visit: Visit): string => (visit.isPast ? '#core' : `${pathAt(visit, visit.position)}#core`);

/** Each section's link leads to its first tab. */
function SectionLinks({ visit, offered, current }: Props) {
  const firsts = SECTIONS.flatMap((section) => offered.find((tab) => TABS[tab].section === section) ?? []);
  const inBottomBar = firsts.includes('yard') ? 4 : 3;
  return firsts.map((tab, i) => {
    const { section, path } = TABS[tab];
    const isOpen = current !== undefined && TABS[current].section === section;
    return (
      <a
        class={i < inBottomBar ? undefined : 'in-menu'}
        href={visit.to(path)}
        aria-current={isOpen ? 'true' : undefined}
      >
        {visit.words.frame[section]}
      </a>
    );
  });
}

const signInLabelOf = ({ phone, words }: Visit): string => (phone ? words.phone.unlock : words.frame.signIn);

function OwnLink({ visit }: { readonly visit: Visit }) {
  const { frame } = visit.words;
  const { person } = visit.viewer;
  return (
    <a class="me" href={person === undefined ? visit.signInPath : '/my-page'}>
      {person === undefined ? signInLabelOf(visit) : (!visit.phone && visit.nameOf(person)) || frame.me}
    </a>
  );
}

function Tools({ visit }: { readonly visit: Visit }) {
  const { frame } = visit.words;
  return (
    <div class="bar tools">
      <form action="/search" role="search" aria-label={frame.searchAll}>
        <AsOfField visit={visit} />
        <input type="search" name="q" aria-label={frame.searchAll} placeholder={frame.search} />
      </form>
      <a class="on-phone" href={visit.to('/search')}>
        {frame.search}
      </a>
      {visit.viewer.member ? (
        <a href="/alarm">{frame.alarm}</a>
      ) : (
        visit.viewer.person === undefined && (
          <a class="on-phone" href={visit.signInPath}>
            {signInLabelOf(visit)}
          </a>
        )
      )}
      <OwnLink visit={visit} />
    </div>
  );
}

/** On a phone the sections lie at the bottom. There is room for a few; the menu behind "More" has them all. */
export function Header(props: Props) {
  const { visit } = props;
  const { words, community } = visit;
  const { frame } = words;
  return (
    <header class="top">
      <a class="bar name" href="/">
        {community?.name ?? 'Biolithic'}
      </a>
      {community && (
        <>
          <nav class="sections" aria-label={frame.pages}>
            <SectionLinks {...props} />
            <a class="to-menu" href="#more">
              {frame.more}
            </a>
          </nav>
          <Tools visit={visit} />
          <div class="menu" id="more">
            <a class="close" href="#">
              {frame.close}
            </a>
            <SectionLinks {...props} />
            <OwnLink visit={visit} />
          </div>
        </>
      )}
    </header>
  );
}

const Clock = () => (
  <svg width="18" height="18" viewBox="0 0 24 24" aria-hidden="true">
    <path d="M3 12a9 9 0 1 0 3-6.7L3 8m0-5v5h5m4-1v5l4 2" />
  </svg>
);

/** On a phone, a longer name leaves no room to say how many other tabs there are. */
const MAX_NAME_WITH_COUNT = 10;

/** A phone folds three or more tabs under the name of the current one, so that the row never wraps. */
export function Tabs({ visit, offered, current, replay }: Props & { readonly replay: Replay | undefined }) {
  const { frame } = visit.words;
  const section = current && TABS[current].section;
  const tabs = offered.filter((tab) => TABS[tab].section === section);
  const ariaCurrent = (tab: Tab) => (TABS[tab].path.split('?', 1)[0] === visit.path ? 'page' : 'true');
  const renderTab = (tab: Tab) => (
    <a href={visit.to(TABS[tab].path)} aria-current={tab === current ? ariaCurrent(tab) : undefined}>
      {frame.tabs[tab]}
    </a>
  );
  return (
    <nav class="tabs" aria-label={frame.inSection}>
      {current && tabs.length > 2 && (
        <details class="on-phone">
          <summary>
            {frame.tabs[current]}{' '}
            {frame.tabs[current].length <= MAX_NAME_WITH_COUNT && (
              <small>{frame.otherTabs({ count: tabs.filter((tab) => tab !== current).length })}</small>
            )}
          </summary>
          <div>{tabs.map(renderTab)}</div>
        </details>
      )}
      {tabs.map(renderTab)}
      {replay && (
        <a class="aside" href={visit.to(replay.path)}>
          {frame.showHistory}
        </a>
      )}
      <a class={visit.isPast ? 'aside to-past on-phone' : 'aside to-past'} href={earlierPath(visit)}>
        <Clock />
        {visit.isPast ? frame.another : frame.earlier}
      </a>
    </nav>
  );
}
