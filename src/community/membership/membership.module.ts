import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideFinder } from '#web/finder.ts';
import { RegisterModule } from '../register/register.module.ts';
import { membershipRegistry } from './index.ts';
import { MemberController, PartyController } from './membership.controller.ts';
import * as handlers from './membership.handlers.ts';
import { RoleController } from './role.controller.ts';
import { MembershipController, StrikingController, SuspensionOfMemberController } from './standing.controller.ts';
import { finder } from '#web/pages/community/membership/finder.ts';
import { MemberStandingPages } from '#web/pages/community/membership/member.controller.ts';
import { MemberPages } from '#web/pages/community/membership/members.controller.ts';
import { membershipForms } from '#web/pages/community/membership/membership.forms.tsx';
import { SuspensionPages } from '#web/pages/community/membership/suspension.controller.ts';

@Module(
  featureModule({
    imports: [RegisterModule],
    registry: membershipRegistry,
    handlers: [handlers],
    controllers: [
      MemberController,
      MembershipController,
      SuspensionOfMemberController,
      StrikingController,
      RoleController,
      PartyController,
    ],
    pages: [MemberPages, MemberStandingPages, SuspensionPages, ...membershipForms],
    providers: [provideFinder(finder)],
  }),
)
export class MembershipModule {}
