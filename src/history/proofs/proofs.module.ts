import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { ProofsController } from './proofs.controller.ts';
import { Proofs } from './proofs.service.ts';

@Module(featureModule({ controllers: [ProofsController], providers: [Proofs] }))
export class ProofsModule {}
