import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { LotsModule } from '../lots/lots.module.ts';
import { loansRegistry } from './index.ts';
import { LoanController } from './loan.controller.ts';
import * as handlers from './loan.handlers.ts';
import { LoanPages } from '#web/pages/custody/loans/loan.controller.ts';

@Module(
  featureModule({
    imports: [DirectoryModule, LotsModule],
    registry: loansRegistry,
    handlers: [handlers],
    controllers: [LoanController],
    pages: [LoanPages],
  }),
)
export class LoansModule {}
