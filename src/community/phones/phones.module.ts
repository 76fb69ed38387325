import { Global, Module } from '@nestjs/common';
import { featureModule, PhoneAccess } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { phonesRegistry } from './index.ts';
import { BrowserSignIns } from '#web/pages/community/phones/browser-sign-ins.ts';
import { PhonePages } from '#web/pages/community/phones/phone.controller.ts';
import { PhoneSettingsPages } from '#web/pages/community/phones/settings.controller.ts';
import { wrongPinTasks } from '#web/pages/community/phones/tasks.ts';
import { SharedPhoneAccess } from './phone-access.service.ts';
import * as handlers from './phones.handlers.ts';
import { Phones } from './phones.service.ts';

/** Global, because the engine's guard injects `PhoneAccess` with `@Optional()`, and would silently do without it. */
@Global()
@Module(
  featureModule({
    registry: phonesRegistry,
    handlers: [handlers],
    pages: [PhonePages, PhoneSettingsPages],
    providers: [
      Phones,
      BrowserSignIns,
      { provide: PhoneAccess, useClass: SharedPhoneAccess },
      provideTasks(wrongPinTasks),
    ],
  }),
)
export class PhonesModule {}
