// The form that gives an incident a place, or corrects it.
import { Controller } from '@nestjs/common';
import { IsUUID } from 'class-validator';
import { ChosenPlace } from '#web/pages/custody/lots/inline-registration.ts';
import { Acting, Command, ForLinkedPersons, SeeOther, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { LocateIncident } from '#defence/incidents/incident.commands.ts';
import { LocationPage } from './location.page.tsx';
import { readChosenSite } from './site-field.tsx';
import { readSites } from './sites.ts';
import { requireIncident } from './subject.ts';

class FilledLocation extends ChosenPlace {
  @IsUUID()
  readonly incident!: string;
}

@Controller('incidents/:incident/place')
export class LocationPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async ask(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const { row, href } = await requireIncident(visit);
    if (visit.isPast || (row.state !== 'open' && !visit.refused)) return new SeeOther(visit.to(href));
    const main = LocationPage({ visit, row, sites: (await readSites(visit)).all() });
    return this.pages.show(visit, { title: visit.words.incidents.location.title, main });
  }

  @Form('', 'ask')
  @ForLinkedPersons()
  async locate(
    @Visiting() visit: Visit,
    @Command(FilledLocation) filled: FilledLocation,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const { incident } = filled;
    const command = Object.assign(new LocateIncident(), { incident }, await readChosenSite(visit, filled));
    return this.forms.choose(command, acting, `/incidents/${incident}`);
  }
}
