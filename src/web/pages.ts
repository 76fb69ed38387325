// Renders a page's content inside the site's frame.
import { Inject, Injectable, Optional } from '@nestjs/common';
import { renderToString } from 'preact-render-to-string';
import { assetPath, ExampleCast, Html } from '#http';
import { ExampleSignInBar } from './example/cast.tsx';
import { Document, type Shown } from './frame/frame.tsx';
import { Core } from './frame/strata.ts';
import { isolateRenderedTexts } from './kit/isolation.ts';
import type { Visit } from './visit.ts';

isolateRenderedTexts();

@Injectable()
export class Pages {
  constructor(
    private readonly core: Core,
    @Optional() @Inject(ExampleCast) private readonly example?: ExampleCast,
  ) {}

  async show(visit: Visit, shown: Shown): Promise<Html> {
    const status = shown.status ?? visit.refused?.rejection.status ?? 200;
    const around = {
      strata: visit.isPast ? this.core.strata() : undefined,
      tabs: await visit.listTabs(),
      asset: assetPath,
      top: this.example && ExampleSignInBar({ visit, cast: this.example.cast }),
    };
    return new Html(`<!doctype html>${renderToString(Document({ visit, shown, around }))}`, status);
  }
}
