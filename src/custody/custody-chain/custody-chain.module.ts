import { Module } from '@nestjs/common';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { featureModule } from '#http';
import { CustodyChainController } from './custody-chain.controller.ts';
import { CustodyChains } from './custody-chain.service.ts';

@Module(
  featureModule({ imports: [DirectoryModule], controllers: [CustodyChainController], providers: [CustodyChains] }),
)
export class CustodyChainModule {}
