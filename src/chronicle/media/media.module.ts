import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { EarlyFilms } from './early-films.service.ts';
import { mediaRegistry } from './index.ts';
import { MediaLibrary } from './library.service.ts';
import { MediaController } from './media.controller.ts';
import * as handlers from './medium.handlers.ts';
import { MediaUploads } from './uploads.service.ts';

@Module(
  featureModule({
    registry: mediaRegistry,
    handlers: [handlers],
    controllers: [MediaController],
    providers: [EarlyFilms, MediaLibrary, MediaUploads],
  }),
)
export class MediaModule {}
