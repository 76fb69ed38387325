// The community's wiring: routes, deciders with their context, views, processes.
import { Global, Module } from '@nestjs/common';
import { SYSTEM_ACTOR } from '#kernel';
import { CallerStanding, featureModule, Inquiries, LogDisclosures, Renewals, Secrets } from '#http';
import { actsView } from './people/acts.view.ts';
import {
  applicationProcess,
  appointmentProcess,
  founderAdmissionProcess,
  personLinkingProcess,
} from './people/joining.process.ts';
import { communityBindings } from './community.handlers.ts';
import { communityView } from './directory/community.view.ts';
import { DisclosureController } from './people/disclosure.controller.ts';
import { disclosuresView } from './people/disclosure.view.ts';
import { FoundingController } from './charter/founding.controller.ts';
import { InvitationController } from './people/invitation.controller.ts';
import { MemberController, PartyController } from './membership/membership.controller.ts';
import { officeProcesses } from './membership/office.process.ts';
import { PartyCorrectionController } from './parties/correcting.controller.ts';
import { RenamePartyHandler } from './parties/correcting.handlers.ts';
import { NamingController } from './people/naming.controller.ts';
import { CorrectNameHandler } from './people/naming.handlers.ts';
import { SignInRenewals } from './people/sign-in-renewals.service.ts';
import { RegisterImports } from './register/register-imports.service.ts';
import { Namesakes } from './register/namesakes.ts';
import { REGISTER_KEY } from './register/register.ts';
import { RegisterController } from './register/register.controller.ts';
import { registerBindings } from './register/register.handlers.ts';
import { registerProcesses, registerViews } from './register/register.registry.ts';
import { stagedPersonsInquiry } from './register/staged-persons.ts';
import { RelinkingController, RelinkingsController } from './people/relinking.controller.ts';
import { RoleController } from './membership/role.controller.ts';
import {
  MembershipController,
  StrikingController,
  SuspensionOfMemberController,
} from './membership/standing.controller.ts';
import { SignInController } from './people/sign-in.controller.ts';
import { standingProcesses } from './membership/standing.process.ts';
import { TokenController } from './people/token.controller.ts';
import { Disclosures, Names, Standing } from './services/index.ts';

/** Creates the one index of names that all routes share. */
const createNamesakes = (secrets: Secrets, inquiries: Inquiries): Namesakes =>
  new Namesakes(
    (sealed) => secrets.open(sealed),
    () => secrets.key(REGISTER_KEY),
    (asked, asOf) => inquiries.answer(stagedPersonsInquiry, asked, { by: SYSTEM_ACTOR, asOf }),
  );

@Global()
@Module({
  ...featureModule({
    providers: [
      { provide: Namesakes, inject: [Secrets, Inquiries], useFactory: createNamesakes },
      RegisterImports,
      Names,
      Disclosures,
      { provide: LogDisclosures, useExisting: Disclosures },
      { provide: Renewals, useClass: SignInRenewals },
      { provide: Standing, useExisting: CallerStanding },
    ],
    controllers: [
      FoundingController,
      InvitationController,
      TokenController,
      SignInController,
      MemberController,
      MembershipController,
      SuspensionOfMemberController,
      StrikingController,
      RelinkingController,
      RelinkingsController,
      RoleController,
      PartyController,
      PartyCorrectionController,
      NamingController,
      RegisterController,
      DisclosureController,
    ],
    handlers: [RenamePartyHandler, CorrectNameHandler],
    bindings: [...communityBindings, ...registerBindings],
    views: [communityView, actsView, disclosuresView, ...registerViews],
    processes: [
      personLinkingProcess,
      applicationProcess,
      founderAdmissionProcess,
      appointmentProcess,
      ...officeProcesses,
      ...standingProcesses,
      ...registerProcesses,
    ],
  }),
  exports: [Names, Disclosures, LogDisclosures, Renewals, Standing],
})
export class CommunityModule {}
