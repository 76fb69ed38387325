import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { holdsRegistry } from './index.ts';

@Module(featureModule({ registry: holdsRegistry }))
export class HoldsModule {}
