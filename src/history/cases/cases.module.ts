import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { EvidenceModule } from '#community/evidence/evidence.module.ts';
import { DefenceLogModule } from '#defence/defence-log/defence-log.module.ts';
import * as handlers from './case.handlers.ts';
import { CasesController } from './cases.controller.ts';
import { casesRegistry } from './index.ts';

@Module(
  featureModule({
    imports: [DefenceLogModule, EvidenceModule],
    registry: casesRegistry,
    handlers: [handlers],
    controllers: [CasesController],
  }),
)
export class CasesModule {}
