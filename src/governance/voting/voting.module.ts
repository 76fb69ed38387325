import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { BallotController } from './ballot.controller.ts';
import { votingRegistry } from './index.ts';
import * as handlers from './voting.handlers.ts';
import { ReceiptPages } from '#web/pages/governance/voting/receipts.controller.ts';
import { ReminderPages } from '#web/pages/governance/voting/reminders.controller.ts';
import { VoterPages } from '#web/pages/governance/voting/voters.controller.ts';

@Module(
  featureModule({
    registry: votingRegistry,
    handlers: [handlers],
    controllers: [BallotController],
    pages: [ReceiptPages, ReminderPages, VoterPages],
  }),
)
export class VotingModule {}
