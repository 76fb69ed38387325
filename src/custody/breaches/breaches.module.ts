import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { LotsModule } from '../lots/lots.module.ts';
import * as handlers from './breach.handlers.ts';
import { BreachController } from './breaches.controller.ts';
import { breachesRegistry } from './index.ts';
import { BreachPages } from '#web/pages/custody/breaches/breaches.controller.ts';
import { ReportBreachPages } from '#web/pages/custody/breaches/report.controller.ts';

@Module(
  featureModule({
    imports: [DirectoryModule, LotsModule],
    registry: breachesRegistry,
    handlers: [handlers],
    controllers: [BreachController],
    pages: [ReportBreachPages, BreachPages],
  }),
)
export class BreachesModule {}
