import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { CouncilTableController } from './council-table.controller.ts';
import { councilTableRegistry } from './index.ts';
import * as handlers from './council-table.handlers.ts';

@Module(featureModule({ registry: councilTableRegistry, handlers: [handlers], controllers: [CouncilTableController] }))
export class CouncilTableModule {}
