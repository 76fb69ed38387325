// Registers the pages for drafting, rewriting and amending a proposal.
import type { FeaturePages } from '#web/feature-pages.ts';
import { AmendmentPages } from '#governance/deliberation/pages/amendment.controller.ts';
import { ChangingPages } from './changing.controller.ts';
import { RewritingPages } from './rewriting.controller.ts';
import { Sheets } from './sheets.ts';
import { WritingPages } from './writing.controller.ts';

export const proposingPages: FeaturePages = {
  routes: [AmendmentPages, ChangingPages, WritingPages, RewritingPages],
  providers: [Sheets],
};
