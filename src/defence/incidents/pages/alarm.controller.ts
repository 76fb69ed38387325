// The page for raising the alarm, reached from a site's QR label or directly.
import { Controller } from '@nestjs/common';
import { Acting, Command, ForLinkedPersons, SeeOther, type Html } from '#http';
import { RaiseAlarm } from '../incident.commands.ts';
import type { Alarm } from '../index.ts';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, VisitingEvenWithoutViews } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { AlarmFacts } from './alarm-facts.ts';
import { AlarmPage } from './alarm.page.tsx';
import { readSites } from './sites.ts';

@Controller('alarm')
export class AlarmPages {
  constructor(
    private readonly facts: AlarmFacts,
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('')
  anywhere(@VisitingEvenWithoutViews() visit: Visit): Promise<Html | SeeOther> {
    return this.labelled(visit);
  }

  @Page(':site')
  async labelled(@VisitingEvenWithoutViews() visit: Visit): Promise<Html | SeeOther> {
    if (visit.isPast) return new SeeOther(visit.to('/incidents'));
    const id = visit.params['site'];
    const site = id === undefined ? undefined : this.facts.site(visit, id);
    // If a scanned QR label names an unknown site, show the general alarm page instead of an error.
    if (id !== undefined && !site && visit.viewer.member) return new SeeOther('/alarm');
    // Nothing that goes wrong with the list of places may keep this page from opening.
    const others = site ? [] : (await readSites(visit).catch(() => undefined))?.all();
    return this.pages.show(visit, {
      title: visit.words.incidents.raise,
      alone: true,
      scripts: ['alarm'],
      refreshesItself: true,
      main: AlarmPage({ visit, site, others, number: this.facts.emergencyNumber() }),
    });
  }

  @Form('', 'anywhere')
  @ForLinkedPersons()
  raise(@Command(RaiseAlarm) command: RaiseAlarm, @Acting() acting: Acting): Promise<SeeOther> {
    return this.raiseThere(command, acting);
  }

  /** If somebody goes back and taps another button, that raises a second alarm without asking for confirmation. */
  @Form(':site', 'labelled')
  @ForLinkedPersons()
  raiseThere(@Command(RaiseAlarm) command: RaiseAlarm, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.choose(command, acting, ({ events }) => {
      const [{ incident }] = events.map(({ data }) => data) as [Alarm];
      return `/incidents/${incident}`;
    });
  }
}
