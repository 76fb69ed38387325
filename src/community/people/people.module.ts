import { Global, Module } from '@nestjs/common';
import { CallerStanding, featureModule, LogDisclosures, Renewals } from '#http';
import { Acceptances } from './acceptances.service.ts';
import { DisclosureController } from './disclosure.controller.ts';
import { Disclosures } from './disclosures.service.ts';
import { peopleRegistry } from './index.ts';
import { InvitationController } from './invitation.controller.ts';
import { NamingController } from './naming.controller.ts';
import * as namingHandlers from './naming.handlers.ts';
import * as peopleHandlers from './people.handlers.ts';
import { RelinkingController, RelinkingsController } from './relinking.controller.ts';
import { SignInController } from './sign-in.controller.ts';
import { SignInRenewals } from './sign-in-renewals.service.ts';
import { Standing } from './standing.service.ts';
import { TokenController } from './token.controller.ts';
import { Tokens } from './tokens.service.ts';

/** Global, because the engine's guard injects `Renewals` with `@Optional()`, and would silently do without it. */
@Global()
@Module(
  featureModule({
    registry: peopleRegistry,
    handlers: [peopleHandlers, namingHandlers],
    controllers: [
      InvitationController,
      TokenController,
      SignInController,
      RelinkingController,
      RelinkingsController,
      NamingController,
      DisclosureController,
    ],
    providers: [
      Acceptances,
      Disclosures,
      { provide: LogDisclosures, useExisting: Disclosures },
      { provide: Renewals, useClass: SignInRenewals },
      { provide: Standing, useExisting: CallerStanding },
      Tokens,
    ],
  }),
)
export class PeopleModule {}
