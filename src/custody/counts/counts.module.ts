// The wiring for counting stock.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { StockCountController } from './count.controller.ts';
import { countHandlings } from './count.handlings.ts';
import { countsRegistry } from './counts.registry.ts';

@Module(domainRoom({ ...countsRegistry, controllers: [StockCountController], handlings: countHandlings }))
export class CountsModule {}
