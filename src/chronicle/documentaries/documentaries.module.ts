import { Global, Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DocumentariesController } from './documentaries.controller.ts';
import * as handlers from './documentary.handlers.ts';
import { documentariesRegistry } from './index.ts';
import { DocumentaryPages } from './pages/documentaries.controller.ts';
import { Documentaries } from './pages/documentaries.service.ts';
import { documentaryForms } from './pages/documentary.forms.tsx';
import { DocumentaryDownloadController } from './pages/download.controller.ts';

@Global()
@Module(
  featureModule({
    registry: documentariesRegistry,
    handlers: [handlers],
    controllers: [DocumentariesController],
    pages: [DocumentaryPages, DocumentaryDownloadController, ...documentaryForms],
    providers: [Documentaries],
  }),
)
export class DocumentariesModule {}
