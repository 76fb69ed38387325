import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { AdmissionController } from './admission.controller.ts';
import { AmendmentController } from './amendment.controller.ts';
import * as attachmentHandlers from './attachment.handlers.ts';
import { CommentController } from './comment.controller.ts';
import * as handlers from './deliberation.handlers.ts';
import { deliberationRegistry } from './index.ts';
import { ProtocolHistoryController, RevisionController } from './texts.controller.ts';

@Module(
  featureModule({
    registry: deliberationRegistry,
    handlers: [handlers, attachmentHandlers],
    controllers: [
      RevisionController,
      ProtocolHistoryController,
      AdmissionController,
      CommentController,
      AmendmentController,
    ],
  }),
)
export class DeliberationModule {}
