import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { charterRegistry } from './index.ts';
import { CharterPages } from '#web/pages/community/charter/charter.controller.ts';

@Module(featureModule({ registry: charterRegistry, pages: [CharterPages] }))
export class CharterModule {}
