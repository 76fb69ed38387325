// The Nest module for correcting names and sources.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { CustodyNamesController } from './name.controller.ts';
import { CorrectSourceHandler, RenameMaterialHandler, RenamePlaceHandler } from './name.handlers.ts';
import { namesRegistry } from './names.registry.ts';

@Module(
  featureModule({
    ...namesRegistry,
    controllers: [CustodyNamesController],
    handlers: [RenameMaterialHandler, RenamePlaceHandler, CorrectSourceHandler],
  }),
)
export class CustodyNamesModule {}
