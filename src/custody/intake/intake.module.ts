// The wiring for taking loads in.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { IntakeController } from './intake.controller.ts';
import { intakeHandlings } from './intake.handlings.ts';
import { intakeRegistry } from './intake.registry.ts';

@Module(domainRoom({ ...intakeRegistry, controllers: [IntakeController], handlings: intakeHandlings }))
export class IntakeModule {}
