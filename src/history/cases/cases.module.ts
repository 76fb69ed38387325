import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideFinder } from '#web/finder.ts';
import { provideTasks } from '#web/provide-tasks.ts';
import { EvidenceModule } from '#community/evidence/evidence.module.ts';
import * as handlers from './case.handlers.ts';
import { CasesController } from './cases.controller.ts';
import { casesRegistry } from './index.ts';
import { CaseOutlooks } from '#web/pages/history/cases/outlook.service.ts';
import {
  CasePages,
  correctionForm,
  remedyClosingForm,
  stepAsideForm,
  withdrawalForm,
} from '#web/pages/history/cases/cases.controller.ts';
import { finder } from '#web/pages/history/cases/finder.ts';
import { caseTasks } from '#web/pages/history/cases/tasks.ts';

@Module(
  featureModule({
    imports: [EvidenceModule],
    registry: casesRegistry,
    handlers: [handlers],
    controllers: [CasesController],
    pages: [CasePages, correctionForm, remedyClosingForm, stepAsideForm, withdrawalForm],
    providers: [CaseOutlooks, provideTasks(caseTasks), provideFinder(finder)],
  }),
)
export class CasesModule {}
