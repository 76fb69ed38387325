// The page that shows the community's public key and checkpoint.
import { Controller } from '@nestjs/common';
import { notFound, PublicUrl, type Html } from '#http';
import { Proofs } from '#history/proofs/proofs.service.ts';
import { Pages } from '#web/pages.ts';
import { shareableOriginOf } from '#web/pages/community/people/shareable-origin.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { KeyPage } from './key.page.tsx';
import { loadKeyAndCheckpoint } from './key-and-checkpoint.tsx';

@Controller('record')
export class KeyPages {
  constructor(
    private readonly pages: Pages,
    private readonly proofs: Proofs,
    private readonly site: PublicUrl,
  ) {}

  @Page('key')
  async key(@Visiting() visit: Visit): Promise<Html> {
    if (!visit.community) notFound('community', 'self');
    const seal = await loadKeyAndCheckpoint(this.proofs, visit, shareableOriginOf(visit.origin, this.site));
    return this.pages.show(visit, { title: visit.words.proofs.title, main: KeyPage({ visit, seal }) });
  }
}
