// The list of undelivered alerts, and the forms on My page that switch alerts on and off.
import { Controller } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import { SwitchPushOff, SwitchPushOn } from '#personal/alerts/subscription.commands.ts';
import { alertsView, listUndeliveredAlerts } from '#personal/alerts';
import { Acting, Command, edgeRejections, ForLinkedPersons, SeeOther, type Html } from '#http';
import { defined, maySee } from '#kernel';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { MyPages } from '../my-page/my-page.controller.ts';
import { isKnownReader, redirectPathForUnknownReader } from '#web/pages/community/people/way-in.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { UndeliveredAlertsPage } from './undelivered.page.tsx';

const SECTION = '/my-page#alerts';

@Controller()
export class AlertPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly modules: ModuleRef,
  ) {}

  @Page('alerts')
  async list(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (!isKnownReader(visit)) return new SeeOther(redirectPathForUnknownReader(visit));
    if (!maySee(visit.viewer, ['community'])) throw edgeRejections.RoleRequired({ roles: ['member', 'auditor'] });
    const { subject, cursor } = visit.query;
    const page = listUndeliveredAlerts(await visit.read(alertsView), {
      limit: 25,
      ...defined({ subject, after: cursor }),
    });
    const main = UndeliveredAlertsPage({ visit, page, subject });
    return this.pages.show(visit, { title: visit.words.alerts.undelivered.title, main });
  }

  @Form('my-page/push', 'mine')
  @ForLinkedPersons()
  switchOn(@Command(SwitchPushOn) command: SwitchPushOn, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.choose(command, acting, SECTION);
  }

  @Form('my-page/push/:subscription/end', 'mine')
  @ForLinkedPersons()
  switchOff(@Command(SwitchPushOff) command: SwitchPushOff, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, SECTION);
  }

  /** Renders My page, which holds these forms. It is shown again if a submission is rejected. */
  mine(visit: Visit): Promise<Html | SeeOther> {
    return this.modules.get(MyPages, { strict: false }).mine(visit);
  }
}
