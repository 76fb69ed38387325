import { Module } from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { featureModule } from '#http';
import { KnownFiltersGuard } from './known-filters.guard.ts';

@Module(featureModule({ providers: [{ provide: APP_GUARD, useClass: KnownFiltersGuard }] }))
export class FiltersModule {}
