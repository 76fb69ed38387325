// The document around the wall and embedded charts. It has none of the site's navigation, and nothing about its reader.
import type { ComponentChildren } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { assetPath, Html } from '#http';
import { isolate } from '#messages';
import { StaleNote } from '#web/kit/stale-note.tsx';
import type { Visit } from '#web/visit.ts';

interface Display {
  readonly kind: 'wall' | 'embed';
  readonly title: string;
  readonly head?: ComponentChildren;
  readonly body: ComponentChildren;
}

export function showDisplay(visit: Visit, { kind, title, head, body }: Display): Html {
  const document = (
    <html lang={visit.say.language} class={kind}>
      <head>
        <meta charset="utf-8" />
        {/* A screen link's secret is in the address. This must come before anything that is loaded. */}
        <meta name="referrer" content="no-referrer" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>{[title, visit.community?.name ?? 'Biolithic'].map(isolate).join(' – ')}</title>
        <link rel="icon" href={assetPath('icon.svg')} />
        <link rel="stylesheet" href={assetPath('style.css')} />
        {head}
      </head>
      <body>
        <StaleNote visit={visit} />
        {body}
      </body>
    </html>
  );
  return new Html(`<!doctype html>${renderToString(document)}`);
}
