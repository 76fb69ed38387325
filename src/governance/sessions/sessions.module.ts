import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { provideFinder } from '#web/finder.ts';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { sessionsRegistry } from './index.ts';
import { SessionDocuments, TermsWriter } from './documents.service.ts';
import { MinutesController } from './minutes/minutes.controller.ts';
import * as minutesHandlers from './minutes/minutes.handlers.ts';
import { SessionController } from './session.controller.ts';
import * as handlers from './session.handlers.ts';
import { finder } from './pages/finder.ts';
import { AttendancePages } from './pages/attendance.controller.ts';
import { CallingPages } from './pages/calling.controller.ts';
import { closingForm } from './pages/closing.forms.tsx';
import { earlyCloseForm } from './pages/early-close.page.tsx';
import { agreementForms } from './pages/minutes/agreement.forms.tsx';
import { approvalForm } from './pages/minutes/approval.forms.tsx';
import { MinutesPages } from './pages/minutes/minutes.controller.ts';
import { minutesForms } from './pages/minutes/minutes.forms.tsx';
import { PageTermsWriter } from './pages/minutes/terms.ts';
import { moveForm, stopRepeatingForm } from './pages/schedule.forms.tsx';
import { SessionPages } from './pages/sessions.controller.ts';
import { sessionsTasks } from './pages/tasks.ts';

@Module(
  featureModule({
    imports: [DirectoryModule],
    registry: sessionsRegistry,
    handlers: [handlers, minutesHandlers],
    controllers: [SessionController, MinutesController],
    pages: [
      CallingPages,
      SessionPages,
      AttendancePages,
      MinutesPages,
      closingForm,
      earlyCloseForm,
      moveForm,
      stopRepeatingForm,
      approvalForm,
      ...agreementForms,
      ...minutesForms,
    ],
    providers: [
      SessionDocuments,
      { provide: TermsWriter, useClass: PageTermsWriter },
      provideFinder(finder),
      provideTasks(sessionsTasks),
    ],
  }),
)
export class SessionsModule {}
