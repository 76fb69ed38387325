import { Global, Module } from '@nestjs/common';
import { featureModule } from '#http';
import { recordRegistry } from './index.ts';
import { RecordController } from './record.controller.ts';
import { RecordReader } from './record.service.ts';
import { ComparePages } from '#web/pages/history/record/compare.controller.ts';
import { Histories } from '#web/pages/history/record/histories.ts';
import { RecordPages } from '#web/pages/history/record/record.controller.ts';

/** Global, because pages in lower areas show a thing's history, and would each have to import upwards. */
@Global()
@Module(
  featureModule({
    registry: recordRegistry,
    controllers: [RecordController],
    pages: [RecordPages, ComparePages],
    providers: [RecordReader, Histories],
  }),
)
export class RecordModule {}
