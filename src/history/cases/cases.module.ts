// The Nest module for cases.
import { Global, Module } from '@nestjs/common';
import { featureModule } from '#http';
import {
  AddCaseStatementHandler,
  caseBindings,
  GiveCaseOpinionHandler,
  OpenCaseHandler,
  WithdrawCaseHandler,
} from './case.handlers.ts';
import { CasesController } from './cases.controller.ts';
import { casesRegistry } from './cases.registry.ts';
import { CaseOutlooks } from './outlook.service.ts';

@Global()
@Module({
  ...featureModule({
    ...casesRegistry,
    controllers: [CasesController],
    handlers: [OpenCaseHandler, AddCaseStatementHandler, GiveCaseOpinionHandler, WithdrawCaseHandler],
    bindings: caseBindings,
    providers: [CaseOutlooks],
  }),
  exports: [CaseOutlooks],
})
export class CasesModule {}
