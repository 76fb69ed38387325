// The routes for a medium's page and its withdrawal page.
import { Controller } from '@nestjs/common';
import { Acting, Command, Public, PublicUrl, Secrets, SeeOther, type Html } from '#http';
import { WithdrawMedium } from '#chronicle/media/medium.commands.ts';
import {
  isWithdrawalCode,
  mayWrite,
  mediaRejections,
  mediaView,
  requireAvailable,
  withdrawalPath,
} from '#chronicle/media';
import { MediaLibrary } from '#chronicle/media/library.service.ts';
import { Pages } from '#web/pages.ts';
import { shareableOriginOf } from '#web/pages/community/people/shareable-origin.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { MediumPage, WithdrawalPage } from './consent.page.tsx';

@Controller('media/:medium')
export class MediaPages {
  constructor(
    private readonly library: MediaLibrary,
    private readonly pages: Pages,
    private readonly secrets: Secrets,
    private readonly site: PublicUrl,
  ) {}

  @Page('')
  async medium(@Visiting() visit: Visit): Promise<Html> {
    const { medium = '' } = visit.params;
    const shown = requireAvailable(await this.library.findOne(medium, visit.viewer));
    const link =
      mayWrite(visit) && !visit.isPast
        ? new URL(shareableOriginOf(visit.origin, this.site) + withdrawalPath(this.secrets, medium))
        : undefined;
    const title = visit.words.media.kinds[shown.kind];
    const main = MediumPage({ visit, shown, link });
    return this.pages.show(visit, { title, scripts: ['share'], main });
  }

  @Page('withdrawal/:code')
  async withdrawal(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { medium = '', code = '' } = visit.params;
    if (visit.isPast) return new SeeOther(visit.path);
    const row = (await visit.read(mediaView)).medium.get(medium);
    if (!row || !isWithdrawalCode(this.secrets, medium, code)) throw mediaRejections.NoSuchMedium();
    const shown = await this.library.findOne(medium, visit.viewer);
    const main = WithdrawalPage({ visit, shown, description: row.description });
    return this.pages.show(visit, { title: visit.words.media.withdraw.title, alone: true, main });
  }

  @Form('withdrawal/:code', 'withdrawal')
  @Public()
  async withdraw(@Command(WithdrawMedium) command: WithdrawMedium, @Acting() acting: Acting): Promise<SeeOther> {
    await this.library.withdraw(command, acting);
    return new SeeOther(withdrawalPath(this.secrets, command.medium));
  }
}
