// What is around every page: the document, with its header, tabs and, in the past, the core.
import type { ComponentChild, VNode } from 'preact';
import { isolate } from '#messages';
import { MoreFromFrame } from '#web/kit/more.tsx';
import { Patterns } from '#web/kit/patterns.tsx';
import { StaleNote } from '#web/kit/stale-note.tsx';
import type { LinkPreview, Shown, Tab } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';
import { CoreAside } from './core.tsx';
import { Header, Tabs } from './navigation.tsx';
import { PastBar } from './past-bar.tsx';
import { TAB_NAMES, tabOfPath } from './sections.ts';
import { renderStartsOfSection } from './starts.tsx';
import type { Strata } from './strata.ts';
import { PhoneBar } from '#web/pages/community/phones/bar.tsx';
import { PhoneContext } from '#web/kit/author.tsx';

export interface Around {
  /** The core is folded away, except on pages of the past. */
  readonly strata: Strata | undefined;
  /** The tabs that the reader is offered. */
  readonly tabs: readonly Tab[];
  /** The log position after which an entry is news to the reader. */
  readonly newsAfter: number;
  readonly asset: (name: string) => string;
  /** Above everything: who one can be in the example. */
  readonly top?: VNode | undefined;
  /** Above everything, while the service's date is not settled. */
  readonly dateCheck?: ComponentChild;
  readonly alarmWarning?: ComponentChild;
  /** While the example's year is played, the whole page updates itself, and not only its content. */
  readonly isPlaying?: boolean;
}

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
  around: { asset, dateCheck },
}: {
  readonly visit: Visit;
  readonly shown: Shown;
  readonly around: Around;
}) {
  const { community } = visit;
  const scripts = [
    ...(dateCheck ? ['date-check'] : []),
    ...(visit.phone ? ['phone'] : []),
    ...(shown.refreshesItself ? [] : ['live']),
    ...(shown.isWaiting ? ['progress'] : []),
    ...(shown.scripts ?? []),
    ...(shown.refreshesItself && visit.canSharePhone && !visit.phone ? ['unshared'] : []),
  ];
  const titles = [shown.title, community?.name ?? 'Biolithic'].filter((one) => one !== '');
  return (
    <head>
      <meta charset="utf-8" />
      <meta name="viewport" content="width=device-width, initial-scale=1" />
      <meta name="color-scheme" content="light" />
      <meta name="theme-color" content="#17302b" />
      {shown.isWaiting && (
        <noscript>
          <meta http-equiv="refresh" content="5" />
        </noscript>
      )}
      <title>{titles.map(isolate).join(' – ')}</title>
      {shown.preview && <OpenGraph visit={visit} title={shown.title} preview={shown.preview} />}
      {shown.feed && <link rel="alternate" type="application/atom+xml" href={shown.feed} />}
      <link rel="icon" href={asset('icon.svg')} />
      {shown.manifest && <link rel="manifest" href={asset(`${shown.manifest}.webmanifest`)} />}
      {/* The font is not preloaded: on a slow line it would hold up the style sheet, and so the first text. */}
      <link rel="stylesheet" href={asset('style.css')} />
      {scripts.map((name) => (
        <script type="module" src={asset(`${name}.island.js`)} />
      ))}
    </head>
  );
}

export function Document({
  visit,
  shown,
  around,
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
  const { marks = [], alone = false, isBare = false, replay, main } = shown;
  const { strata, top } = around;
  const current = shown.tab ?? tabOfPath(visit.path);
  const tabs = { current, offered: TAB_NAMES.filter((tab) => tab === shown.tab || around.tabs.includes(tab)) };
  const reader = visit.viewer.person ?? ((shown.status ?? 200) < 400 ? 'nobody' : undefined);
  const classes = [isPast && 'then', alone && 'alone', isBare && 'bare'];
  return (
    <html lang={say.language} class={classes.filter(Boolean).join(' ') || undefined}>
      <Head visit={visit} shown={shown} around={around} />
      <body
        {...(around.isPlaying ? { 'data-waiting': '' } : { 'data-position': around.newsAfter })}
        data-reader={reader}
        data-shared={visit.phone && ''}
        data-lead={shown.isLeadOnly ? '' : undefined}
        data-follows={shown.follows}
        data-news={frame.showNews}
      >
        <PhoneContext.Provider value={visit.phone}>
          {around.alarmWarning}
          {around.dateCheck}
          {shown.isLeadOnly ? (
            main
          ) : isBare ? (
            [<Patterns />, <StaleNote visit={visit} />, <main id="main">{main}</main>]
          ) : (
            <>
              <a class="skip" href="#main">
                {frame.skip}
              </a>
              <Patterns />
              <StaleNote visit={visit} />
              {top}
              <Header visit={visit} {...tabs} />
              <PhoneBar visit={visit} />
              {community && <Tabs visit={visit} {...tabs} replay={replay} />}
              <div class={strata ? 'frame with-core' : 'frame'}>
                {strata && <CoreAside visit={visit} strata={strata} marks={marks} />}
                <div class="page">
                  {isPast && <PastBar visit={visit} marks={marks} replay={replay} />}
                  <main id="main" tabindex={-1} data-waiting={shown.isWaiting ? '' : undefined}>
                    <MoreFromFrame.Provider value={renderStartsOfSection(visit, current)}>
                      {main}
                    </MoreFromFrame.Provider>
                  </main>
                  {replay && (
                    <a class="on-phone to-history" href={visit.to(replay.path)}>
                      {frame.showHistory}
                    </a>
                  )}
                </div>
              </div>
            </>
          )}
        </PhoneContext.Provider>
      </body>
    </html>
  );
}
