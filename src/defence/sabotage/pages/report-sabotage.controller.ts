// The form for reporting sabotage on the spot: where it happened, what happened, and a photo.
import { Controller } from '@nestjs/common';
import { ArrayMaxSize, ArrayUnique, IsArray } from 'class-validator';
import { ReportSabotage } from '../sabotage.commands.ts';
import { Acting, Command, ForLinkedPersons, SeeOther, type Html } from '#http';
import { IsSha256, IsText, Optional } from '#validation';
import { ChosenPlace } from '#custody/lots/pages/inline-registration.ts';
import { readChosenSite } from '../../incidents/pages/site-field.tsx';
import { readSites } from '../../incidents/pages/sites.ts';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { ReportSabotagePage } from './report-sabotage.page.tsx';

class FilledReport extends ChosenPlace {
  @IsText(10_000)
  readonly statement!: string;

  @Optional()
  @IsArray()
  @ArrayMaxSize(50)
  @ArrayUnique()
  @IsSha256({ each: true })
  readonly evidence: readonly string[] = [];
}

@Controller('sabotage')
export class ReportSabotagePages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('new')
  async fresh(@Visiting() visit: Visit): Promise<Html> {
    const { words } = visit;
    return this.pages.show(visit, {
      title: words.defence.telling.title,
      alone: true,
      main: ReportSabotagePage({ visit, sites: (await readSites(visit)).all() }),
    });
  }

  @Form('', 'fresh')
  @ForLinkedPersons()
  async tell(
    @Visiting() visit: Visit,
    @Command(FilledReport) filled: FilledReport,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const { statement, evidence } = filled;
    return this.forms.carryOut(
      Object.assign(new ReportSabotage(), await readChosenSite(visit, filled), { statement, evidence }),
      acting,
      ({ id }) => `/sabotage/${id}`,
    );
  }
}
