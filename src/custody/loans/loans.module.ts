import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { loansRegistry } from './index.ts';
import { LoanController } from './loan.controller.ts';
import * as handlers from './loan.handlers.ts';
import { LoanPages } from './pages/loan.controller.ts';

@Module(
  featureModule({
    registry: loansRegistry,
    handlers: [handlers],
    controllers: [LoanController],
    pages: [LoanPages],
  }),
)
export class LoansModule {}
