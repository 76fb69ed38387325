// The wiring for taking loads in.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { intakeRegistry } from './intake.registry.ts';

@Module(domainRoom({ ...intakeRegistry, controllers: [], handlings: [] }))
export class IntakeModule {}
