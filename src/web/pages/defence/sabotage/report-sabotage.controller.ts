// The form for reporting sabotage on the spot: where and when it happened, what happened, and a photo.
import { Controller } from '@nestjs/common';
import { ArrayMaxSize, IsArray, IsUUID, ValidateIf } from 'class-validator';
import { ReportSabotage } from '#defence/sabotage/sabotage.commands.ts';
import { Acting, Command, ForLinkedPersons, SeeOther, type Html } from '#http';
import { IsSha256, IsText, Optional } from '#validation';
import { IsIdOrNew } from '#web/pages/custody/lots/inline-registration.ts';
import { defined } from '#kernel';
import { parseTypedTime } from '#web/kit/backdate-field.tsx';
import { loadReportDraft } from './draft.ts';
import { readChosenSite } from '../incidents/site-field.tsx';
import { readSites } from '../incidents/sites.ts';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { ReportSabotagePage } from './report-sabotage.page.tsx';

class FilledReport {
  @Optional()
  @IsUUID()
  readonly incident?: string;

  @ValidateIf(({ incident }: FilledReport) => incident === undefined)
  @IsIdOrNew()
  readonly place!: string;

  @Optional()
  @IsText(200)
  readonly newPlace?: string;

  @Optional()
  @IsText(40)
  readonly when?: string;

  @IsText(10_000)
  readonly statement!: string;

  @Optional()
  @IsArray()
  @ArrayMaxSize(50)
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
      main: ReportSabotagePage({ visit, sites: (await readSites(visit)).all(), draft: await loadReportDraft(visit) }),
    });
  }

  @Form('', 'fresh')
  @ForLinkedPersons()
  async tell(
    @Visiting() visit: Visit,
    @Command(FilledReport) filled: FilledReport,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const { statement, incident } = filled;
    const occurredAt = parseTypedTime(visit, filled.when);
    // The photo of a note may have been chosen again.
    const evidence = [...new Set(filled.evidence)];
    const where = incident === undefined ? await readChosenSite(visit, filled) : { incident };
    return this.forms.carryOut(
      Object.assign(new ReportSabotage(), where, { statement, evidence }, defined({ occurredAt })),
      acting,
      ({ id }) => `/sabotage/${id}`,
    );
  }
}
