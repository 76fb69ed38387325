import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { charterRegistry } from './index.ts';

@Module(featureModule({ registry: charterRegistry }))
export class CharterModule {}
