import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { ProposalsModule } from '#governance/proposals/proposals.module.ts';
import { AdoptionController } from './adoption.controller.ts';
import { AdoptingPages } from '#web/pages/chronicle/adoption/adopting.controller.ts';
import { SharePages } from '#web/pages/chronicle/adoption/share.controller.ts';

@Module(
  featureModule({
    imports: [ProposalsModule],
    controllers: [AdoptionController],
    pages: [AdoptingPages, SharePages],
  }),
)
export class AdoptionModule {}
