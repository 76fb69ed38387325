import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { AdoptionController } from './adoption.controller.ts';

@Module(featureModule({ controllers: [AdoptionController] }))
export class AdoptionModule {}
