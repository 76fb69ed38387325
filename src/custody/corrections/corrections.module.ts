// The wiring for correcting entries.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { CorrectionsController } from './corrections.controller.ts';
import { correctionHandlings } from './corrections.handlings.ts';
import { correctionsRegistry } from './corrections.registry.ts';

@Module(domainRoom({ ...correctionsRegistry, controllers: [CorrectionsController], handlings: correctionHandlings }))
export class CorrectionsModule {}
