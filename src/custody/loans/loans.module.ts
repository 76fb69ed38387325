import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { loansRegistry } from './index.ts';
import { LoanController } from './loan.controller.ts';
import * as handlers from './loan.handlers.ts';

@Module(
  featureModule({
    imports: [DirectoryModule],
    registry: loansRegistry,
    handlers: [handlers],
    controllers: [LoanController],
  }),
)
export class LoansModule {}
