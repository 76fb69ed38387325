import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { roomRegistry } from './index.ts';
import { proxyForm, proxyTasks } from '#web/pages/governance/room/proxy.tsx';
import { roomForms } from '#web/pages/governance/room/room.forms.tsx';
import { RoomPages } from '#web/pages/governance/room/room.controller.ts';
import { RoomController } from './room.controller.ts';
import * as handlers from './room.handlers.ts';

@Module(
  featureModule({
    registry: roomRegistry,
    handlers: [handlers],
    controllers: [RoomController],
    pages: [RoomPages, proxyForm, ...roomForms],
    providers: [provideTasks(proxyTasks)],
  }),
)
export class RoomModule {}
