import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { RegisterModule } from '../register/register.module.ts';
import { membershipRegistry } from './index.ts';
import { MemberController, PartyController } from './membership.controller.ts';
import * as handlers from './membership.handlers.ts';
import { RoleController } from './role.controller.ts';
import { MembershipController, StrikingController, SuspensionOfMemberController } from './standing.controller.ts';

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
  }),
)
export class MembershipModule {}
