// Governance: how things are decided.
import { Module } from '@nestjs/common';
import { CouncilTableModule } from './council-table/council-table.module.ts';
import { CountingModule } from './counting/counting.module.ts';
import { DelegationModule } from './delegation/delegation.module.ts';
import { DeliberationModule } from './deliberation/deliberation.module.ts';
import { DepartureModule } from './departure/departure.module.ts';
import { DisputesModule } from './disputes/disputes.module.ts';
import { EnactmentModule } from './enactment/enactment.module.ts';
import { MandatesModule } from './mandates/mandates.module.ts';
import { PaperVotesModule } from './paper-votes/paper-votes.module.ts';
import { PollsModule } from './polls/polls.module.ts';
import { PrivacyModule } from './privacy/privacy.module.ts';
import { ProposalsModule } from './proposals/proposals.module.ts';
import { RoomModule } from './room/room.module.ts';
import { SessionsModule } from './sessions/sessions.module.ts';
import { ShowOfHandsModule } from './show-of-hands/show-of-hands.module.ts';
import { SuspensionsModule } from './suspensions/suspensions.module.ts';
import { VotingModule } from './voting/voting.module.ts';

const features = [
  CouncilTableModule,
  CountingModule,
  DelegationModule,
  DeliberationModule,
  DepartureModule,
  DisputesModule,
  EnactmentModule,
  MandatesModule,
  PaperVotesModule,
  PollsModule,
  PrivacyModule,
  ProposalsModule,
  RoomModule,
  SessionsModule,
  ShowOfHandsModule,
  SuspensionsModule,
  VotingModule,
];

@Module({ imports: features, exports: features })
export class GovernanceModule {}
