// The form that gives an incident a place, or moves an alarm to the right one.
import { Controller } from '@nestjs/common';
import { IsObject, IsUUID } from 'class-validator';
import { ChosenPlace } from '#web/pages/custody/lots/inline-registration.ts';
import { Acting, Command, ForLinkedPersons, SeeOther, type Html } from '#http';
import { Optional } from '#validation';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import type { Alarm } from '#defence/incidents';
import { LocateIncident } from '#defence/incidents/incident.commands.ts';
import { AlarmFacts } from './alarm-facts.ts';
import { LocationPage } from './location.page.tsx';
import { readChosenSite } from './site-field.tsx';
import { readSites } from './sites.ts';
import { requireIncident } from './subject.ts';

class FilledLocation extends ChosenPlace {
  @IsUUID()
  readonly incident!: string;

  @Optional()
  @IsObject()
  readonly alarms?: Readonly<Record<string, unknown>>;
}

@Controller('incidents/:incident/place')
export class LocationPages {
  constructor(
    private readonly facts: AlarmFacts,
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async ask(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const { row, href } = await requireIncident(visit);
    const alarms = row.location === null ? [] : this.facts.movableAlarms(visit, row.key);
    const mayAnswer = row.state === 'open' && (row.location === null || alarms.length > 0);
    if (visit.isPast || (!mayAnswer && !visit.refused)) return new SeeOther(visit.to(href));
    const main = LocationPage({ visit, row, alarms, sites: (await readSites(visit)).all() });
    const { title, correct } = visit.words.incidents.location;
    return this.pages.show(visit, { title: row.location === null ? title : correct, main });
  }

  @Form('', 'ask')
  @ForLinkedPersons()
  async locate(
    @Visiting() visit: Visit,
    @Command(FilledLocation) filled: FilledLocation,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const { incident, alarms = {} } = filled;
    const keys = [...new Set(Object.values(alarms).filter((key) => typeof key === 'string'))];
    const chosen = { incident, ...(keys.length > 0 && { alarms: keys }) };
    const command = Object.assign(new LocateIncident(), chosen, await readChosenSite(visit, filled));
    // The last event is about the incident that the alarm is in now.
    return this.forms.choose(command, acting, ({ events }) => {
      const [last] = events.slice(-1).map(({ data }) => data) as [Alarm];
      return `/incidents/${last.incident}`;
    });
  }
}
