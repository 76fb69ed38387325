// What is around every page: the core, the navigation, the bar of the past, and the document itself.
import type { ComponentChildren, VNode } from 'preact';
import { isolate } from '#messages';
import type { Visit } from '../visit.ts';
import { Drill, Patterns, Plug, type Mark } from './core.tsx';
import { PastBar, presentPath, type Replay } from './past-bar.tsx';
import type { Tab } from './sections.ts';
import type { Strata } from './strata.ts';

/** Parts of the navigation, with the address that each begins at. */
const SECTIONS = {
  today: '/',
  yard: '/yard',
  decisions: '/proposals',
  materials: '/lots',
  defence: '/defence',
  people: '/members',
  stories: '/stories',
  record: '/record',
} as const;
type Section = keyof typeof SECTIONS;

export interface Shown {
  /** Of the window; the community's name follows it. */
  readonly title: string;
  /** Only needed if the page's path does not tell which tab it belongs to. */
  readonly tab?: Tab | undefined;
  readonly main: ComponentChildren;
  /** Moments of what the page is about, which the core leads to. */
  readonly marks?: readonly Mark[];
  /** The history of what the page is about, from `Histories.replay`. */
  readonly replay?: Replay;
  /** One screen for all to see: no names of readers, no controls. */
  readonly wall?: boolean;
  /** While something is being decided, nothing else is offered on a phone. */
  readonly alone?: boolean;
  readonly status?: number;
  /** Scripts that it is quicker with, by their names in `browser/`: without them it works as well. */
  readonly scripts?: readonly string[];
  /** Its own script keeps it up to date, so it does not follow the feed. */
  readonly refreshesItself?: boolean;
  /** Name of the web manifest with which it can be put on a home screen. */
  readonly manifest?: string;
  /** The path of an Atom feed, for feed readers to find. */
  readonly feed?: string;
  readonly preview?: LinkPreview;
}

/** What messengers and social networks show of a link to the page. The addresses are absolute. */
interface LinkPreview {
  readonly url: string;
  readonly description: string;
  readonly picture?: { readonly url: string; readonly alt: string };
}

export interface Around {
  readonly strata: Strata;
  readonly asset: (name: string) => string;
  /** Above everything: who one can be in the example. */
  readonly top?: VNode | undefined;
}

/** A wall shows the page anew after so many seconds. */
const WALL_AGE = 60;

function OpenGraph({ visit, title, preview }: { visit: Visit; title: string; preview: LinkPreview }) {
  const { url, description, picture } = preview;
  const properties = {
    type: 'article',
    site_name: visit.community?.name,
    title,
    description,
    url,
    image: picture?.url,
    'image:alt': picture?.alt,
  };
  return (
    <>
      <meta name="description" content={description} />
      <meta name="twitter:card" content={picture ? 'summary_large_image' : 'summary'} />
      {Object.entries(properties).map(
        ([name, content]) => content && <meta property={`og:${name}`} content={content} />,
      )}
    </>
  );
}

function Head({
  visit,
  shown,
  asset,
}: {
  readonly visit: Visit;
  readonly shown: Shown;
  readonly asset: Around['asset'];
}) {
  const { community } = visit;
  const scripts = [...(shown.refreshesItself ? [] : ['live']), ...(shown.scripts ?? [])];
  const titles = [shown.title, community?.name ?? 'Biolithic'].filter((one) => one !== '');
  return (
    <head>
      <meta charset="utf-8" />
      <meta name="viewport" content="width=device-width, initial-scale=1" />
      <meta name="color-scheme" content="light" />
      <meta name="theme-color" content="#17302b" />
      <title>{titles.map(isolate).join(' – ')}</title>
      {shown.wall && <meta http-equiv="refresh" content={String(WALL_AGE)} />}
      {shown.preview && <OpenGraph visit={visit} title={shown.title} preview={shown.preview} />}
      {shown.feed && <link rel="alternate" type="application/atom+xml" href={shown.feed} />}
      <link rel="icon" href={asset('icon.svg')} />
      {shown.manifest && <link rel="manifest" href={asset(`${shown.manifest}.webmanifest`)} />}
      <link rel="preload" href={asset('latin.woff2')} as="font" type="font/woff2" crossorigin="anonymous" />
      <link rel="stylesheet" href={asset('style.css')} />
      {scripts.map((name) => (
        <script type="module" src={asset(`${name}.island.js`)} />
      ))}
    </head>
  );
}

function Now({ visit }: { readonly visit: Visit }) {
  const {
    words: { frame },
    isPast,
    position,
    say,
  } = visit;
  const now = isPast ? (
    <a href={presentPath(visit)}>{frame.now}</a>
  ) : (
    <span>
      {frame.now}
      <small data-live="entry">{frame.live({ entry: say.number(position) })}</small>
    </span>
  );
  return (
    <p class="now">
      <i />
      {now}
    </p>
  );
}

function CoreAside({
  visit,
  strata,
  marks,
  wall,
}: {
  readonly visit: Visit;
  readonly strata: Strata;
  readonly marks: readonly Mark[];
  readonly wall: boolean;
}) {
  const {
    words: { frame },
    community,
    path,
    say,
  } = visit;
  return (
    <aside class="core" id="core" aria-label={frame.readPast}>
      <div>
        <p class="place">{community?.name ?? 'Biolithic'}</p>
        <a class="close" href="#">
          {frame.close}
        </a>
        <Now visit={visit} />
        {strata.spans.length > 0 && <Drill visit={visit} strata={strata} marks={marks} />}
        {!wall && community && (
          <form class="pick" action={path}>
            {visit.query['about'] !== undefined && <input type="hidden" name="about" value={visit.query['about']} />}
            <label for="at">{frame.anyMoment}</label>
            <input id="at" name="at" type="datetime-local" value={say.local(say.now)} />
            <button class="btn line">{frame.read}</button>
          </form>
        )}
      </div>
    </aside>
  );
}

/** A phone has room for three parts; the others are behind the fourth tab. */
function Navigation({ visit, section }: { readonly visit: Visit; readonly section: Section | undefined }) {
  const {
    words: { frame },
    viewer,
  } = visit;
  const me = viewer.person === undefined ? undefined : (visit.nameOf(viewer.person) ?? frame.me);
  const labels = {
    ...frame,
    yard: visit.words.custody.intake.title,
    stories: visit.words.stories.title,
    record: visit.words.record.title,
  };
  const sections = (Object.keys(SECTIONS) as Section[]).filter(
    (one) => one !== 'yard' || one === section || viewer.roles.includes('keeper'),
  );
  const parts = sections.map((one) => (
    <a href={visit.to(SECTIONS[one])} aria-current={one === section ? 'page' : undefined}>
      {labels[one]}
    </a>
  ));
  const own =
    me === undefined ? (
      <a class="me" href={visit.signInPath}>
        {frame.signIn}
      </a>
    ) : (
      <a class="me" href="/my-page">
        {me}
      </a>
    );
  return (
    <>
      <nav aria-label={frame.pages}>
        {parts}
        {own}
        <a class="to-menu" href="#more">
          {frame.more}
        </a>
      </nav>
      <div class="menu" id="more">
        <a class="close" href="#">
          {frame.close}
        </a>
        {parts}
        {viewer.linked && <a href={visit.to('/cases')}>{visit.words.record.cases}</a>}
        <a href="#core">{frame.readPast}</a>
        {own}
      </div>
    </>
  );
}

export function Document({
  visit,
  shown,
  around: { strata, asset, top },
}: {
  readonly visit: Visit;
  readonly shown: Shown;
  readonly around: Around;
}) {
  const {
    words: { frame },
    say,
    isPast,
    community,
  } = visit;
  const { marks = [], wall = false, alone = false, replay, main } = shown;
  const section = (Object.keys(SECTIONS) as Section[]).findLast((one) => visit.path.startsWith(SECTIONS[one]));
  const reader = visit.viewer.person ?? ((shown.status ?? 200) < 400 ? 'nobody' : undefined);
  return (
    <html
      lang={say.language}
      class={[isPast && 'then', wall && 'wall', alone && 'alone'].filter(Boolean).join(' ') || undefined}
    >
      <Head visit={visit} shown={shown} asset={asset} />
      <body data-position={visit.position} data-reader={reader} data-news={frame.news({ count: '#' })}>
        <a class="skip" href="#main">
          {frame.skip}
        </a>
        {!wall && top}
        <Patterns />
        <header class="bar">
          <a href="/">{community?.name ?? 'Biolithic'}</a>
          {community && <a href={replay?.path ?? visit.to('/record')}>{frame.history}</a>}
          <a href="#core">
            <Plug />
            {isPast ? say.short(visit.now) : <span class="unseen">{frame.readPast}</span>}
          </a>
        </header>
        <div class="frame">
          <CoreAside visit={visit} strata={strata} marks={marks} wall={wall} />
          <div class="page">
            {isPast && !wall && <PastBar visit={visit} marks={marks} replay={replay} />}
            {!wall && community && <Navigation visit={visit} section={section} />}
            <main id="main" tabindex={-1}>
              {replay && (
                <a class="btn line to-history no-print" href={replay.path}>
                  {frame.history}
                </a>
              )}
              {main}
            </main>
          </div>
        </div>
      </body>
    </html>
  );
}
