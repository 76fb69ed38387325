// Defence: what happens when somebody tries anyway.
import { Module } from '@nestjs/common';
import { CallsForHelpModule } from './calls-for-help/calls-for-help.module.ts';
import { DefenceLogModule } from './defence-log/defence-log.module.ts';
import { GatheringsModule } from './gatherings/gatherings.module.ts';
import { IncidentsModule } from './incidents/incidents.module.ts';
import { NetworkModule } from './network/network.module.ts';
import { ResponseModule } from './response/response.module.ts';
import { SabotageModule } from './sabotage/sabotage.module.ts';
import { SiphoningModule } from './siphoning/siphoning.module.ts';

const features = [
  CallsForHelpModule,
  DefenceLogModule,
  GatheringsModule,
  IncidentsModule,
  NetworkModule,
  ResponseModule,
  SabotageModule,
  SiphoningModule,
];

@Module({ imports: features, exports: features })
export class DefenceModule {}
