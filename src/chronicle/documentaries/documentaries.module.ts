import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DocumentariesController } from './documentaries.controller.ts';
import * as handlers from './documentary.handlers.ts';
import { documentariesRegistry } from './index.ts';

@Module(
  featureModule({
    registry: documentariesRegistry,
    handlers: [handlers],
    controllers: [DocumentariesController],
  }),
)
export class DocumentariesModule {}
