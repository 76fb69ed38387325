// The Nest module for the record.
import { Global, Module } from '@nestjs/common';
import { featureModule } from '#http';
import { RecordController } from './record.controller.ts';
import { recordRegistry } from './record.registry.ts';
import { RecordReader } from './record.service.ts';

@Global()
@Module({
  ...featureModule({ ...recordRegistry, controllers: [RecordController], providers: [RecordReader] }),
  exports: [RecordReader],
})
export class RecordModule {}
