import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import * as settlementHandlers from './debts/settlement.handlers.ts';
import { DebtSettlementsController } from './debts/settlements.controller.ts';
import { OwnStatementsController } from './own-statements.controller.ts';
import * as handlers from './payday.handlers.ts';
import { PaydaysController } from './paydays.controller.ts';
import { paydaysRegistry } from './index.ts';

@Module(
  featureModule({
    imports: [DirectoryModule],
    registry: paydaysRegistry,
    handlers: [handlers, settlementHandlers],
    controllers: [PaydaysController, DebtSettlementsController, OwnStatementsController],
  }),
)
export class PaydaysModule {}
