// Routes for the yard's lists of tares (empty weights) and open matters.
import { Controller } from '@nestjs/common';
import { materialCustodyView } from '#custody';
import { RecordTare, RemoveTare, ResolveMatter } from '#custody/intake/intake.commands.ts';
import { yardView } from '#custody/intake/yard.view.ts';
import { Acting, Command, ForRoles, notFound, type Html, type SeeOther } from '#http';
import { IsText } from '#validation';
import { Forms } from '#web/forms.ts';
import { parseTypedQuantity } from '#web/kit/amount.tsx';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { loadBreachSources } from '../breaches/sources.ts';
import { MatterPage, MattersPage } from './matters.page.tsx';
import { listTares, TaresPage } from './tares.page.tsx';
import { YardMembersOnlyNotice } from './yard.page.tsx';
import { readsCommunity } from '#kernel';

class FilledTare {
  @IsText(100)
  readonly name!: string;

  @IsText(30)
  readonly mass!: string;
}

@Controller()
export class YardListPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('tares')
  async tares(@Visiting() visit: Visit): Promise<Html> {
    const { title } = visit.words.custody.intake.tares;
    const main = readsCommunity(visit.viewer)
      ? TaresPage({ visit, yard: await visit.read(yardView) })
      : YardMembersOnlyNotice({ visit, title });
    return this.pages.show(visit, { title, main });
  }

  @Form('tares', 'tares')
  @ForRoles('keeper', 'steward')
  async recordTare(
    @Command(FilledTare) { name, mass }: FilledTare,
    @Visiting() visit: Visit,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const command = Object.assign(new RecordTare(), { name, mass: parseTypedQuantity(visit, 'mass', mass, 'KGM') });
    return this.forms.edit(command, acting, '/tares', { visit, saved: listTares(await visit.read(yardView)) });
  }

  @Form('tares/:tare/removal', 'tares')
  @ForRoles('keeper', 'steward')
  removeTare(@Command(RemoveTare) command: RemoveTare, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, '/tares');
  }

  @Page('open-matters')
  async matters(@Visiting() visit: Visit): Promise<Html> {
    const { title } = visit.words.custody.intake.matters;
    const [yard, tables] = await Promise.all([visit.read(yardView), visit.read(materialCustodyView)]);
    const main = readsCommunity(visit.viewer)
      ? MattersPage({ visit, yard, tables, sources: await loadBreachSources(visit) })
      : YardMembersOnlyNotice({ visit, title });
    return this.pages.show(visit, { title, main });
  }

  @Page('open-matters/:matter')
  async matter(@Visiting() visit: Visit): Promise<Html> {
    const { title } = visit.words.custody.intake.matters;
    const id = visit.params['matter'] ?? '';
    const matter = (await visit.read(yardView)).matter.get(id);
    if (!readsCommunity(visit.viewer) || (visit.isPast && !matter)) return this.matters(visit);
    const main = MatterPage({
      visit,
      matter: matter ?? notFound('matter', id),
      tables: await visit.read(materialCustodyView),
    });
    return this.pages.show(visit, { title, main });
  }

  @Form('open-matters/:matter/resolution', 'matter')
  @ForRoles('keeper', 'steward')
  resolve(@Command(ResolveMatter) command: ResolveMatter, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, '/open-matters');
  }
}
