import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { mediaRegistry } from './index.ts';
import { MediaLibrary } from './library.service.ts';
import { MediaController } from './media.controller.ts';
import * as handlers from './medium.handlers.ts';
import { MediaUploads } from './uploads.service.ts';
import { MediaPages } from '#web/pages/chronicle/media/media.controller.ts';
import { MediumForms } from '#web/pages/chronicle/media/medium-forms.ts';
import { describeForm } from '#web/pages/chronicle/media/medium.forms.ts';

@Module(
  featureModule({
    registry: mediaRegistry,
    handlers: [handlers],
    controllers: [MediaController],
    pages: [MediaPages, describeForm],
    providers: [MediaLibrary, MediaUploads, MediumForms],
  }),
)
export class MediaModule {}
