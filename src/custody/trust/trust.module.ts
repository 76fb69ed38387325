import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { trustRegistry } from './index.ts';
import * as handlers from './trust.handlers.ts';

@Module(featureModule({ registry: trustRegistry, handlers: [handlers] }))
export class TrustModule {}
