import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/tasks.ts';
import { provideFinder } from '#web/search/finder.ts';
import { sessionsRegistry } from './index.ts';
import { BarrierController, EmergencyController, RallyController } from './mandates.controller.ts';
import { SessionController } from './session.controller.ts';
import * as handlers from './session.handlers.ts';
import { finder } from './pages/finder.ts';
import { AttendancePages } from './pages/attendance.controller.ts';
import { CallingPages } from './pages/calling.controller.ts';
import { closingForm } from './pages/closing.forms.tsx';
import { earlyCloseForm } from './pages/early-close.page.tsx';
import { barrierForm } from './pages/mandates/barrier.forms.ts';
import { MandatePages } from './pages/mandates/mandates.controller.ts';
import { SessionPages } from './pages/sessions.controller.ts';
import { sessionsTasks } from './pages/tasks.ts';

@Module(
  featureModule({
    registry: sessionsRegistry,
    handlers: [handlers],
    controllers: [BarrierController, EmergencyController, RallyController, SessionController],
    pages: [barrierForm, MandatePages, CallingPages, SessionPages, AttendancePages, closingForm, earlyCloseForm],
    providers: [provideFinder(finder), provideTasks(sessionsTasks)],
  }),
)
export class SessionsModule {}
