// The Nest module for documentaries.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DocumentariesController } from './documentaries.controller.ts';
import { documentariesRegistry } from './documentaries.registry.ts';
import {
  ChangeDocumentaryHandler,
  PublishDocumentaryHandler,
  WithdrawDocumentaryHandler,
} from './documentary.handlers.ts';

@Module(
  featureModule({
    ...documentariesRegistry,
    controllers: [DocumentariesController],
    handlers: [PublishDocumentaryHandler, ChangeDocumentaryHandler, WithdrawDocumentaryHandler],
  }),
)
export class DocumentariesModule {}
