import { Module } from '@nestjs/common';
import { featureModule } from '#http';

@Module(featureModule({ pages: [] }))
export class DisplaysModule {}
