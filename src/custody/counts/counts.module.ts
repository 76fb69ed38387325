// The Nest module for stock counts.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { StockCountController } from './count.controller.ts';
import { countBindings } from './count.handlers.ts';
import { countsRegistry } from './counts.registry.ts';

@Module(featureModule({ ...countsRegistry, controllers: [StockCountController], bindings: countBindings }))
export class CountsModule {}
