import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { FoundingController } from './founding.controller.ts';
import * as handlers from './founding.handlers.ts';
import { charterRegistry } from './index.ts';
import { CharterPages } from './pages/charter.controller.ts';
import { FoundingPages } from './pages/founding/founding.controller.ts';

@Module(
  featureModule({
    registry: charterRegistry,
    handlers: [handlers],
    controllers: [FoundingController],
    pages: [FoundingPages, CharterPages],
  }),
)
export class CharterModule {}
