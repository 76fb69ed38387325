import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DefenceLogModule } from '#defence/defence-log/defence-log.module.ts';
import { sabotageRegistry } from './index.ts';
import { SabotageController } from './sabotage.controller.ts';
import * as handlers from './sabotage.handlers.ts';

@Module(
  featureModule({
    imports: [DefenceLogModule],
    registry: sabotageRegistry,
    handlers: [handlers],
    controllers: [SabotageController],
  }),
)
export class SabotageModule {}
