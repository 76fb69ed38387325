// The wiring for correcting entries.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { correctionsRegistry } from './corrections.registry.ts';

@Module(domainRoom({ ...correctionsRegistry, controllers: [], handlings: [] }))
export class CorrectionsModule {}
