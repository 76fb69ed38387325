// The pages for booking a theft, and for adding it to its incident or removing it.
import { Controller } from '@nestjs/common';
import { IsUUID } from 'class-validator';
import { assertMembersOnly } from '#community';
import type { MovementEvent } from '#custody';
import { toChangeCommand } from '#web/pages/custody/heaps/change.form.ts';
import { loadRequestedLot } from '#web/pages/custody/recorded-handovers/return.controller.ts';
import { Acting, Command, Commands, ForLinkedPersons, SeeOther, type Acknowledgement, type Html } from '#http';
import { IsText, Optional } from '#validation';
import { commandForm } from '#web/command-form/command-form.ts';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { LinkTheft, UnlinkTheft } from '#defence/incidents/incident.commands.ts';
import { requireIncident } from './subject.ts';
import { loadTheftChoices, loadTheftForm } from './theft.ts';
import { TheftChoicesPage, TheftFormPage } from './theft.page.tsx';

class FilledTheft {
  @IsUUID()
  readonly lot!: string;

  @IsText(40)
  readonly amount!: string;

  @IsText(1000)
  readonly reason!: string;

  @Optional()
  @IsText(40)
  readonly when?: string;

  @Optional()
  @IsUUID()
  readonly incident?: string;
}

/** Not the lot that was chosen, if only a part of it was stolen. */
function stolenLotOf({ events }: Acknowledgement): string {
  const isTheft = ({ type, data }: MovementEvent) => type === 'QuantityBooked' && data.cause === 'taken';
  return (events as readonly MovementEvent[]).find(isTheft)?.data.lot ?? '';
}

const lossesPath = ({ incident }: { readonly incident: string }): string => `/incidents/${incident}#losses`;

@Controller('thefts/new')
export class TheftPages {
  constructor(
    private readonly commands: Commands,
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async choose(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    assertMembersOnly(visit.viewer);
    if (visit.isPast) return new SeeOther(visit.to('/thefts'));
    const choices = await loadTheftChoices(visit, this.commands);
    if (choices.onlyReports) return new SeeOther(choices.reportPath);
    const main = TheftChoicesPage(choices);
    return this.pages.show(visit, { title: visit.words.incidents.theft.title, alone: true, main });
  }

  @Page(':lot')
  async book(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    assertMembersOnly(visit.viewer);
    if (visit.isPast) return new SeeOther(visit.to('/thefts'));
    const main = TheftFormPage(await loadTheftForm(visit, await loadRequestedLot(visit)));
    return this.pages.show(visit, { title: visit.words.incidents.theft.title, alone: true, main });
  }

  @Form(':lot', 'book')
  @ForLinkedPersons()
  async record(
    @Command(FilledTheft) { incident, ...filled }: FilledTheft,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const { unit } = await loadRequestedLot(visit);
    const booking = toChangeCommand(visit, { ...filled, change: 'taken', lots: [] }, unit);
    if (incident === undefined) return this.forms.carryOut(booking, acting, (done) => `/lots/${stolenLotOf(done)}`);
    await requireIncident(visit, incident);
    const link = (done: Acknowledgement) => Object.assign(new LinkTheft(), { incident, lot: stolenLotOf(done) });
    return this.forms.carryOutWith(booking, link, acting, lossesPath({ incident }));
  }
}

export const theftLinkForms = [
  commandForm(LinkTheft, {
    path: 'incidents/:incident/thefts/:lot/addition',
    subject: requireIncident,
    text: (words) => words.incidents.linkTheft,
    next: lossesPath,
  }),
  commandForm(UnlinkTheft, {
    path: 'incidents/:incident/thefts/:lot/removal',
    subject: requireIncident,
    text: (words) => words.incidents.unlinkTheft,
  }),
];
