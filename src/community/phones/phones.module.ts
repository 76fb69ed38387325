import { Global, Module } from '@nestjs/common';
import { featureModule, PhoneAccess } from '#http';
import { phonesRegistry } from './index.ts';
import { SharedPhoneAccess } from './phone-access.service.ts';
import * as handlers from './phones.handlers.ts';
import { Phones } from './phones.service.ts';

/** Global, because the engine's guard injects `PhoneAccess` with `@Optional()`, and would silently do without it. */
@Global()
@Module(
  featureModule({
    registry: phonesRegistry,
    handlers: [handlers],
    providers: [Phones, { provide: PhoneAccess, useClass: SharedPhoneAccess }],
  }),
)
export class PhonesModule {}
