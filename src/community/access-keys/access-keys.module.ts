import { Global, Module } from '@nestjs/common';
import { AccessKeys, featureModule } from '#http';
import { AccessKeysController } from './access-keys.controller.ts';
import * as handlers from './access-keys.handlers.ts';
import { CommunityKeys } from './access-keys.service.ts';
import { accessKeysRegistry } from './index.ts';

/** Global, because the engine's guard injects `AccessKeys` with `@Optional()`, and would silently do without it. */
@Global()
@Module(
  featureModule({
    registry: accessKeysRegistry,
    handlers: [handlers],
    controllers: [AccessKeysController],
    providers: [CommunityKeys, { provide: AccessKeys, useExisting: CommunityKeys }],
  }),
)
export class AccessKeysModule {}
