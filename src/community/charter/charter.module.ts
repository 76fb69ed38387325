import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { charterRegistry } from './index.ts';
import { CharterPages } from './pages/charter.controller.ts';

@Module(featureModule({ registry: charterRegistry, pages: [CharterPages] }))
export class CharterModule {}
