import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { sessionsRegistry } from './index.ts';
import { SessionDocuments } from './documents.service.ts';
import { MinutesController } from './minutes/minutes.controller.ts';
import * as minutesHandlers from './minutes/minutes.handlers.ts';
import { SessionController } from './session.controller.ts';
import * as handlers from './session.handlers.ts';

@Module(
  featureModule({
    imports: [DirectoryModule],
    registry: sessionsRegistry,
    handlers: [handlers, minutesHandlers],
    controllers: [SessionController, MinutesController],
    providers: [SessionDocuments],
  }),
)
export class SessionsModule {}
