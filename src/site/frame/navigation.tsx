// The header with its sections and search, and the row of tabs under it.
import type { Replay, Tab } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';
import { Plug } from './core.tsx';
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
            <a href={earlierPath(visit)}>{frame.earlier}</a>
          </div>
        </>
      )}
    </header>
  );
}

export function Tabs({ visit, offered, current, replay }: Props & { readonly replay: Replay | undefined }) {
  const { frame } = visit.words;
  const section = current && TABS[current].section;
  const tabs = offered.filter((tab) => TABS[tab].section === section);
  const ariaCurrent = (tab: Tab) => (TABS[tab].path.split('?', 1)[0] === visit.path ? 'page' : 'true');
  return (
    <nav class="tabs" aria-label={frame.inSection}>
      {tabs.length > 1 &&
        tabs.map((tab) => (
          <a href={visit.to(TABS[tab].path)} aria-current={tab === current ? ariaCurrent(tab) : undefined}>
            {frame.tabs[tab]}
          </a>
        ))}
      {replay && (
        <a class="aside" href={replay.path}>
          {frame.showHistory}
        </a>
      )}
      {!visit.isPast && (
        <a class="aside" href={earlierPath(visit)}>
          <Plug />
          {frame.earlier}
        </a>
      )}
    </nav>
  );
}
