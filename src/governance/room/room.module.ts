import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { roomRegistry } from './index.ts';
import { proxyForm, proxyTasks } from './pages/proxy.tsx';
import { roomForms } from './pages/room.forms.tsx';
import { RoomPages } from './pages/room.controller.ts';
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
