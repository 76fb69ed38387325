import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { MediaModule } from '#chronicle/media/media.module.ts';
import { liveRegistry } from './index.ts';
import { LiveController } from './live.controller.ts';
import * as handlers from './live.handlers.ts';
import { LiveReports } from './live.service.ts';

@Module(
  featureModule({
    imports: [MediaModule],
    registry: liveRegistry,
    handlers: [handlers],
    controllers: [LiveController],
    providers: [LiveReports],
  }),
)
export class LiveModule {}
