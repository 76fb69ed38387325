// The Nest module for proofs of the log. It has no events or views.
import { Global, Module } from '@nestjs/common';
import { featureModule } from '#http';
import { ProofsController } from './proofs.controller.ts';
import { Proofs } from './proofs.service.ts';

@Global()
@Module({ ...featureModule({ controllers: [ProofsController], views: [], providers: [Proofs] }), exports: [Proofs] })
export class ProofsModule {}
