import { Global, Module } from '@nestjs/common';
import { CallerStanding, featureModule, LogDisclosures, Renewals } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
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
import { AccountPages } from '#web/pages/community/people/account.controller.ts';
import { InvitationPages } from '#web/pages/community/people/invitations.controller.ts';
import { JoiningPages } from '#web/pages/community/people/joining.controller.ts';
import { RelinkingPages } from '#web/pages/community/people/relinking.controller.ts';
import { SignInMailer } from '#web/pages/community/people/sign-in-mailer.ts';
import { SignInPages } from '#web/pages/community/people/sign-in.controller.ts';
import { peopleTasks } from '#web/pages/community/people/tasks.ts';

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
    pages: [AccountPages, InvitationPages, JoiningPages, RelinkingPages, SignInPages],
    providers: [
      Acceptances,
      Disclosures,
      { provide: LogDisclosures, useExisting: Disclosures },
      { provide: Renewals, useClass: SignInRenewals },
      { provide: Standing, useExisting: CallerStanding },
      SignInMailer,
      Tokens,
      provideTasks(peopleTasks),
    ],
  }),
)
export class PeopleModule {}
