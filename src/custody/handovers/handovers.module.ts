// The wiring for handing over loads.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { DifferenceController } from './difference.controller.ts';
import { differenceHandling } from './difference.handlings.ts';
import { handoversRegistry } from './handovers.registry.ts';

@Module(domainRoom({ ...handoversRegistry, controllers: [DifferenceController], handlings: [differenceHandling] }))
export class HandoversModule {}
