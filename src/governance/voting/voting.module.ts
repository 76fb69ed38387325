import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { BallotController } from './ballot.controller.ts';
import { votingRegistry } from './index.ts';
import * as handlers from './voting.handlers.ts';

@Module(featureModule({ registry: votingRegistry, handlers: [handlers], controllers: [BallotController] }))
export class VotingModule {}
