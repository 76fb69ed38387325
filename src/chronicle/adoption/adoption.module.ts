import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { ProposalsModule } from '#governance/proposals/proposals.module.ts';
import { AdoptionController } from './adoption.controller.ts';
import { AdoptingPages } from './pages/adopting.controller.ts';
import { SharePages } from './pages/share.controller.ts';

@Module(
  featureModule({
    imports: [ProposalsModule],
    controllers: [AdoptionController],
    pages: [AdoptingPages, SharePages],
  }),
)
export class AdoptionModule {}
