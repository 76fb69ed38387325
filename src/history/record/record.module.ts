import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { recordRegistry } from './index.ts';
import { RecordController } from './record.controller.ts';
import { RecordReader } from './record.service.ts';

@Module(featureModule({ registry: recordRegistry, controllers: [RecordController], providers: [RecordReader] }))
export class RecordModule {}
