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
import { finder } from '#web/pages/governance/sessions/finder.ts';
import { AttendancePages } from '#web/pages/governance/sessions/attendance.controller.ts';
import { CallingPages } from '#web/pages/governance/sessions/calling.controller.ts';
import { closingForm } from '#web/pages/governance/sessions/closing.forms.tsx';
import { earlyCloseForm } from '#web/pages/governance/sessions/early-close.page.tsx';
import { agreementForms } from '#web/pages/governance/sessions/minutes/agreement.forms.tsx';
import { approvalForm } from '#web/pages/governance/sessions/minutes/approval.forms.tsx';
import { MinutesPages } from '#web/pages/governance/sessions/minutes/minutes.controller.ts';
import { minutesForms } from '#web/pages/governance/sessions/minutes/minutes.forms.tsx';
import { PageTermsWriter } from '#web/pages/governance/sessions/minutes/terms.ts';
import { moveForm, stopRepeatingForm } from '#web/pages/governance/sessions/schedule.forms.tsx';
import { SessionPages } from '#web/pages/governance/sessions/sessions.controller.ts';
import { sessionsTasks } from '#web/pages/governance/sessions/tasks.ts';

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
