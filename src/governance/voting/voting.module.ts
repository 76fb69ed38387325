import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { BallotController } from './ballot.controller.ts';
import { CheckingController } from './checking.controller.ts';
import { votingRegistry } from './index.ts';
import { TallyOverTimeController } from './tally-over-time.controller.ts';
import * as handlers from './voting.handlers.ts';
import { CountPages } from './pages/count.controller.ts';
import { ReceiptPages } from './pages/receipts.controller.ts';
import { ReminderPages } from './pages/reminders.controller.ts';
import { VoterPages } from './pages/voters.controller.ts';

@Module(
  featureModule({
    registry: votingRegistry,
    handlers: [handlers],
    controllers: [BallotController, CheckingController, TallyOverTimeController],
    pages: [CountPages, ReceiptPages, ReminderPages, VoterPages],
  }),
)
export class VotingModule {}
