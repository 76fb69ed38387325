import { Global, Module } from '@nestjs/common';
import { featureModule } from '#http';
import { ProofsController } from './proofs.controller.ts';
import { Proofs } from './proofs.service.ts';
import { KeyPages } from '#web/pages/history/proofs/key.controller.ts';

/** Global, because lower areas need its signatures and proofs, and would each have to import upwards. */
@Global()
@Module(
  featureModule({
    controllers: [ProofsController],
    pages: [KeyPages],
    providers: [Proofs],
  }),
)
export class ProofsModule {}
