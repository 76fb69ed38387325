import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { privacyRegistry } from './index.ts';
import { PrivacyController } from './privacy.controller.ts';
import * as handlers from './privacy.handlers.ts';

@Module(featureModule({ registry: privacyRegistry, handlers: [handlers], controllers: [PrivacyController] }))
export class PrivacyModule {}
