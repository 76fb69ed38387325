// The Nest module for published pictures, sound and film.
import { Global, Module } from '@nestjs/common';
import { featureModule } from '#http';
import { MediaLibrary } from './library.service.ts';
import { MediaController } from './media.controller.ts';
import { mediaRegistry } from './media.registry.ts';
import { AddMediumHandler, DescribeMediumHandler, WithdrawMediumHandler } from './medium.handlers.ts';
import { MediaUploads } from './uploads.service.ts';

@Global()
@Module({
  ...featureModule({
    ...mediaRegistry,
    controllers: [MediaController],
    handlers: [AddMediumHandler, DescribeMediumHandler, WithdrawMediumHandler],
    providers: [MediaLibrary, MediaUploads],
  }),
  exports: [MediaLibrary],
})
export class MediaModule {}
