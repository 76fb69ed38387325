// The page for raising the alarm, reached from a site's QR label or directly.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import {
  Acting,
  Command,
  EvenWhenLocked,
  ForLinkedPersons,
  phoneOf,
  recordedPositionOf,
  rejectionOf,
  SeeOther,
  ServiceClock,
  type Html,
} from '#http';
import { RaiseAlarm, RaiseAlarmFromLockedPhone } from '#defence/incidents/incident.commands.ts';
import { ALARM_KINDS, type Alarm } from '#defence/incidents';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, VisitingEvenWithoutViews } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { AlarmFacts } from './alarm-facts.ts';
import { AlarmPage } from './alarm.page.tsx';
import { readSites } from './sites.ts';
import { SentFromLockedPhonePage } from './alarm-raised.page.tsx';
import { AlarmUnsentPage } from './alarm-unsent.page.tsx';

@Controller()
export class AlarmPages {
  constructor(
    private readonly clock: ServiceClock,
    private readonly facts: AlarmFacts,
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly visits: Visits,
  ) {}

  @Page('alarm')
  @EvenWhenLocked()
  anywhere(@VisitingEvenWithoutViews() visit: Visit): Promise<Html | SeeOther> {
    return this.labelled(visit);
  }

  @Page('alarm/:site')
  async labelled(@VisitingEvenWithoutViews() visit: Visit): Promise<Html | SeeOther> {
    if (visit.isPast) return new SeeOther(visit.to('/incidents'));
    const id = visit.params['site'];
    const site = id === undefined ? undefined : this.facts.site(visit, id);
    const isLockedPhone = !visit.phone?.active && this.facts.memberOn(visit.phone) !== undefined;
    // If a scanned QR label names an unknown site, show the general alarm page instead of an error.
    if (id !== undefined && !site && (visit.viewer.member || isLockedPhone) && !this.facts.isSite(id))
      return new SeeOther('/alarm');
    // Nothing that goes wrong with the list of places may keep this page from opening.
    const others = site || isLockedPhone ? [] : (await readSites(visit).catch(() => undefined))?.all();
    return this.pages.show(visit, {
      title: visit.words.incidents.raise,
      alone: true,
      scripts: ['alarm'],
      refreshesItself: true,
      main: AlarmPage({
        visit,
        site,
        others,
        isLockedPhone,
        isInTrial: this.clock.kind === 'simulated',
        number: this.facts.emergencyNumber(),
      }),
    });
  }

  /** Not under `/alarm`, where a slow connection would show the saved buttons instead. */
  @Page('phone/alarm')
  async sent(@VisitingEvenWithoutViews() visit: Visit): Promise<Html | SeeOther> {
    const kind = ALARM_KINDS.find((one) => one === visit.query['sent']);
    if (!kind || !visit.phone) return new SeeOther('/alarm');
    const main = SentFromLockedPhonePage({ visit, kind, number: this.facts.emergencyNumber() });
    return this.pages.show(visit, { title: visit.words.incidents.raise, alone: true, refreshesItself: true, main });
  }

  @Form('alarm', 'anywhere')
  @ForLinkedPersons()
  @EvenWhenLocked()
  raise(
    @Command(RaiseAlarm) command: RaiseAlarm,
    @Acting() acting: Acting,
    @Req() request: FastifyRequest,
  ): Promise<Html | SeeOther> {
    return this.raiseThere(command, acting, request);
  }

  /** If somebody goes back and taps another button, that raises a second alarm without asking for confirmation. */
  @Form('alarm/:site', 'labelled')
  @ForLinkedPersons()
  @EvenWhenLocked()
  async raiseThere(
    @Command(RaiseAlarm) command: RaiseAlarm,
    @Acting() acting: Acting,
    @Req() request: FastifyRequest,
  ): Promise<Html | SeeOther> {
    try {
      return await this.send(command, acting, request);
    } catch (error) {
      const rejection = rejectionOf(error);
      if (rejection?.status !== 503 || recordedPositionOf(request) !== undefined) throw error;
      const visit = await this.visits.beginEvenWithoutViews(request, rejection);
      const site = command.site === undefined ? undefined : this.facts.site(visit, command.site);
      const main = AlarmUnsentPage({ visit, kind: command.kind, site, number: this.facts.emergencyNumber() });
      return this.pages.show(visit, { title: visit.words.incidents.raise, alone: true, refreshesItself: true, main });
    }
  }

  private send(command: RaiseAlarm, acting: Acting, request: FastifyRequest): Promise<SeeOther> {
    const phone = phoneOf(request);
    const lockedPhoneOf = this.facts.memberOn(phone);
    if (phone && !phone.active && lockedPhoneOf !== undefined) {
      const locked = Object.assign(new RaiseAlarmFromLockedPhone(), command, { lockedPhoneOf });
      return this.forms.choose(locked, acting.as(phone.id), `/phone/alarm?sent=${command.kind}`);
    }
    return this.forms.choose(command, acting, ({ events }) => {
      const [{ incident }] = events.map(({ data }) => data) as [Alarm];
      return `/incidents/${incident}`;
    });
  }
}
