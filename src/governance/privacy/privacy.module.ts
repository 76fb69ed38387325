import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { privacyRegistry } from './index.ts';
import { PrivacyController } from './privacy.controller.ts';
import * as handlers from './privacy.handlers.ts';
import { TrusteePages } from '#web/pages/governance/privacy/keys.controller.ts';

@Module(
  featureModule({
    registry: privacyRegistry,
    handlers: [handlers],
    controllers: [PrivacyController],
    pages: [TrusteePages],
  }),
)
export class PrivacyModule {}
