// Manages the secret URLs that let a calendar app subscribe to the reader's deadlines.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { Acting, Command, edgeRejections, ForLinkedPersons, PublicUrl, Secrets, SeeOther, type Html } from '#http';
import { GiveCalendarAddress, RevokeCalendarAddress } from '#personal/my-page/calendar-address.commands.ts';
import { CALENDAR_KEY, calendarAddressesView, calendarUrlSegment, findCalendarOwner } from '#personal/my-page';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { CalendarPage } from './calendar.page.tsx';
import { shareableOriginOf } from '#web/pages/community/people/shareable-origin.ts';
import { isKnownReader, redirectPathForUnknownReader } from '#web/pages/community/people/way-in.ts';

const PATH = '/my-page/calendar/addresses';

@Controller(PATH)
export class CalendarPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly secrets: Secrets,
    private readonly site: PublicUrl,
    private readonly visits: Visits,
  ) {}

  @Page('')
  async addresses(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (!isKnownReader(visit)) return new SeeOther(redirectPathForUnknownReader(visit));
    if (visit.isPast) return new SeeOther(visit.to('/my-page'));
    const tables = await visit.read(calendarAddressesView);
    const { rows } = tables.address.list({ where: { person: visit.viewer.person }, order: 'newest' });
    const addresses = rows.map(({ key: address, label }) => {
      const secret = calendarUrlSegment(this.secrets.key(CALENDAR_KEY), address);
      const url =
        findCalendarOwner(tables, secret) && `${shareableOriginOf(visit.origin, this.site)}/calendars/${secret}`;
      return { address, url, label: label === null ? undefined : visit.open(label) };
    });
    const main = CalendarPage({ visit, addresses });
    // A live update carries no PIN, and would hide the links again.
    const refreshesItself = visit.phone?.hasPin ?? false;
    return this.pages.show(visit, { title: visit.words.membership.calendar.title, refreshesItself, main });
  }

  @Page('links')
  links(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (isKnownReader(visit) && visit.lacksPin) throw edgeRejections.PinRequired({ purpose: 'calendar' });
    return this.addresses(visit);
  }

  /** A shared phone sends the PIN here. */
  @Form('links', 'addresses')
  @ForLinkedPersons()
  linksWithPin(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.links(visit);
  }

  /** A shared phone gets the new link in the response, because after a redirect it would need the PIN again. */
  @Form('', 'addresses')
  @ForLinkedPersons()
  async give(
    @Command(GiveCalendarAddress) command: GiveCalendarAddress,
    @Acting() acting: Acting,
    @Req() request: FastifyRequest,
  ): Promise<Html | SeeOther> {
    const redirect = await this.forms.carryOut(command, acting, PATH);
    return acting.phone ? this.addresses(await this.visits.begin(request)) : redirect;
  }

  @Form(':address/end', 'addresses')
  @ForLinkedPersons()
  revoke(@Command(RevokeCalendarAddress) command: RevokeCalendarAddress, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, PATH);
  }
}
