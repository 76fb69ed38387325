import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { HoldsController } from './holds.controller.ts';
import { responseRegistry } from './index.ts';
import { ResponseController } from './response.controller.ts';
import * as handlers from './response.handlers.ts';
import { responseForms } from '#web/pages/defence/response/response.forms.ts';
import { responseTasks } from '#web/pages/defence/response/tasks.ts';

@Module(
  featureModule({
    registry: responseRegistry,
    handlers: [handlers],
    controllers: [ResponseController, HoldsController],
    pages: [...responseForms],
    providers: [provideTasks(responseTasks)],
  }),
)
export class ResponseModule {}
