// The Nest module for adopting other communities' protocols. An adoption is an ordinary proposal, so it has no events
// or views.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { AdoptionController } from './adoption.controller.ts';

@Module(featureModule({ controllers: [AdoptionController], views: [] }))
export class AdoptionModule {}
