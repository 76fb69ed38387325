import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { MediaModule } from '#chronicle/media/media.module.ts';
import { StoriesModule } from '#chronicle/stories/stories.module.ts';
import { DocumentariesController } from './documentaries.controller.ts';
import * as handlers from './documentary.handlers.ts';
import { documentariesRegistry } from './index.ts';
import { DocumentaryPages } from '#web/pages/chronicle/documentaries/documentaries.controller.ts';
import { Documentaries } from '#web/pages/chronicle/documentaries/documentaries.service.ts';
import { documentaryForms } from '#web/pages/chronicle/documentaries/documentary.forms.tsx';
import { DocumentaryDownloadController } from '#web/pages/chronicle/documentaries/download.controller.ts';
import { provideTasks } from '#web/provide-tasks.ts';
import { reportTasks } from '#web/pages/chronicle/documentaries/tasks.ts';

@Module(
  featureModule({
    imports: [MediaModule, StoriesModule],
    registry: documentariesRegistry,
    handlers: [handlers],
    controllers: [DocumentariesController],
    pages: [DocumentaryPages, DocumentaryDownloadController, ...documentaryForms],
    providers: [Documentaries, provideTasks(reportTasks)],
  }),
)
export class DocumentariesModule {}
