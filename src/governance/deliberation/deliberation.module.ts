import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { EvidenceModule } from '#community/evidence/evidence.module.ts';
import { AdmissionController } from './admission.controller.ts';
import { AmendmentController } from './amendment.controller.ts';
import { AttachmentController } from './attachment.controller.ts';
import * as attachmentHandlers from './attachment.handlers.ts';
import { CommentController } from './comment.controller.ts';
import * as handlers from './deliberation.handlers.ts';
import { deliberationRegistry } from './index.ts';
import { ProtocolHistoryController, RevisionController } from './texts.controller.ts';
import { AmendmentPages } from '#web/pages/governance/deliberation/amendment.controller.ts';
import { AttachmentPages } from '#web/pages/governance/deliberation/attachments.controller.ts';
import { commentForms } from '#web/pages/governance/deliberation/comment.forms.tsx';
import { CommentPages, CommentReader } from '#web/pages/governance/deliberation/comments.controller.ts';
import { takeBackForm } from '#web/pages/governance/deliberation/taking-back.tsx';
import { sponsorshipTasks } from '#web/pages/governance/deliberation/tasks.ts';

@Module(
  featureModule({
    imports: [EvidenceModule],
    registry: deliberationRegistry,
    handlers: [handlers, attachmentHandlers],
    controllers: [
      RevisionController,
      ProtocolHistoryController,
      AdmissionController,
      CommentController,
      AmendmentController,
      AttachmentController,
    ],
    pages: [CommentPages, ...commentForms, AmendmentPages, AttachmentPages, takeBackForm],
    providers: [CommentReader, provideTasks(sponsorshipTasks)],
  }),
)
export class DeliberationModule {}
