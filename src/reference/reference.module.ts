// What explains the API to a programmer. It names the routes of every area, so it comes after them all.
import { Module } from '@nestjs/common';
import { ApiReference, featureModule } from '#http';
import { CoreDocumentController } from './core-document.controller.ts';
import { describeEventsForApi } from './events.ts';
import { API_GROUPS } from './groups.ts';
import { HINTS_BY_STATUS } from './hints.ts';

const reference = new ApiReference(API_GROUPS, HINTS_BY_STATUS, describeEventsForApi);

@Module(
  featureModule({
    controllers: [CoreDocumentController],
    providers: [{ provide: ApiReference, useValue: reference }],
  }),
)
export class ReferenceModule {}
