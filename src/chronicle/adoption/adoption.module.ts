import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { AdoptionController } from './adoption.controller.ts';
import { AdoptingPages } from './pages/adopting.controller.ts';
import { SharePages } from './pages/share.controller.ts';

@Module(
  featureModule({
    controllers: [AdoptionController],
    pages: [AdoptingPages, SharePages],
  }),
)
export class AdoptionModule {}
