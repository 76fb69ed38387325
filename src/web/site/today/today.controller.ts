// The first page: what waits for the reader, or with `?wall` the display for the hall.
import { incidentsView } from '#defence/incidents';
import { loadRuleMarks } from '#web/pages/governance/proposals/marks.ts';
import { Controller, Inject, Optional, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import type { ComponentChildren, VNode } from 'preact';
import { NoCommunity } from '#web/pages/community/founding/no-community.tsx';
import { renderRoomOnToday, type RoomOnToday } from '#web/pages/governance/room/lead.tsx';
import { feedInRoom } from '#web/pages/governance/room/room.ts';
import { maySee } from '#kernel';
import { DeclineToCorroborate } from '#defence/sabotage/sabotage.commands.ts';
import { protocolStatusView } from '#governance';
import {
  Acting,
  Backups,
  Command,
  ExampleCast,
  ForAccessKeys,
  ForLinkedPersons,
  Post,
  SeeOther,
  type Html,
} from '#http';
import { listAwaitingAttention } from '#personal/my-page';
import { readOwnContact, noticesView, shouldWarnOfNoMail } from '#personal/notices';
import { showWall } from '#web/pages/chronicle/displays/wall.page.tsx';
import { renderRunningLivePages } from '#web/pages/chronicle/live/section.tsx';
import { renderLatestStoriesSection } from '#web/pages/chronicle/stories/list.page.tsx';
import { readTasks } from '../feature-tasks.ts';
import { Forms } from '#web/forms.ts';
import { findRuleLink } from '#web/kit/rules.ts';
import { Pages, type Shown } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { listComingUp } from './coming-up.ts';
import { ForYou } from './for-you.page.tsx';
import { loadForYou, readOwnTables } from './for-you.ts';
import { nextSteps } from './guide.ts';
import { HideHint, hidingCookie } from './hints.ts';
import { Lookups } from '#web/pages/governance/voting/lookups.ts';
import { Outside, renderEndedAccess } from './outside.page.tsx';
import { outsidePage } from './outside.ts';
import { joinTasks } from './to-do.ts';
import { Visitors } from './visitors.page.tsx';
import { WATCHING } from '../example/cast.tsx';
import { renderThingsToTry } from '../example/things-to-try.tsx';
import { renderRestoreNotice } from '#web/pages/community/restores/restore-notice.tsx';

const isInside = ({ viewer }: Visit): boolean => maySee(viewer, ['community']);

/** Keeps a moment that was given as a time, which can lie well after the last event before it. */
const dashboardAt = (visit: Visit): string =>
  visit.query['at'] === undefined || visit.query['asOf'] !== undefined
    ? visit.to('/dashboard')
    : `/dashboard?at=${encodeURIComponent(visit.query['at'])}`;

const hasOpenIncident = async (visit: Visit): Promise<boolean> =>
  (await visit.read(incidentsView)).incident.count({ state: 'open' }) > 0;

@Controller()
export class TodayPages {
  constructor(
    private readonly pages: Pages,
    private readonly forms: Forms,
    private readonly lookups: Lookups,
    private readonly post: Post,
    @Optional() @Inject(ExampleCast) private readonly example?: ExampleCast,
    @Optional() @Inject(Backups) private readonly backups?: Backups,
  ) {}

  @Page('')
  @ForAccessKeys('screen')
  async today(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (this.example?.playing) return new SeeOther(`/dashboard?${WATCHING}`);
    if (!visit.community) return this.pages.show(visit, { title: '', main: NoCommunity({ visit }) });
    if (visit.query['wall'] !== undefined) return showWall(visit, this.lookups);
    // Nothing waits for a member in the past, so they see how things stood then.
    if (visit.isPast && isInside(visit)) return new SeeOther(dashboardAt(visit));
    const { title } = visit.words.today;
    if (isInside(visit)) {
      const room = await renderRoomOnToday(visit, await hasOpenIncident(visit));
      if (room.leadOnly) return this.pages.show(visit, room.leadOnly);
      const inRoom = room.isLive ? { scripts: ['time-left'], follows: feedInRoom(visit) } : {};
      return this.show(visit, title, await this.withThingsToTry(visit, await this.forMember(visit, room)), inRoom);
    }
    const restored = renderRestoreNotice(visit, 'everything');
    if (visit.viewer.parties.length > 0)
      return this.show(visit, title, [restored, await this.withThingsToTry(visit, await this.forOutsider(visit))]);
    // Whoever first signed in after the backup is a visitor now.
    return this.show(visit, '', [restored, renderEndedAccess(visit), await this.forVisitor(visit)]);
  }

  @Form('today/sabotage/:sabotage/saw-nothing', 'today')
  @ForLinkedPersons()
  sawNothing(
    @Command(DeclineToCorroborate) command: DeclineToCorroborate,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, '/');
  }

  @Form('today/hints/:hint/end', 'today')
  @ForLinkedPersons()
  hide(@Command(HideHint) { hint }: HideHint, @Req() request: FastifyRequest): SeeOther {
    return new SeeOther('/', hidingCookie(request, hint));
  }

  /** Whoever has become somebody of the example still finds the next step, below their own tasks. */
  private async withThingsToTry(visit: Visit, main: VNode): Promise<ComponentChildren> {
    return [main, this.example && (await renderThingsToTry(visit))];
  }

  private async show(
    visit: Visit,
    title: string,
    main: ComponentChildren,
    options: Partial<Shown> = {},
  ): Promise<Html> {
    const marks = await loadRuleMarks(visit);
    return this.pages.show(visit, { title, marks, main, ...options });
  }

  private async forMember(visit: Visit, room: RoomOnToday): Promise<VNode> {
    const { viewer } = visit;
    const tables = await readOwnTables(visit);
    return ForYou({
      visit,
      shown: await loadForYou(visit, tables, readTasks, (moment) => this.lookups.peopleAt(moment)),
      room,
      steps: await nextSteps(visit, tables),
      live: await renderRunningLivePages(visit),
      noEmail: this.example === undefined && shouldWarnOfNoMail(this.post.means, viewer),
      isMailDown: viewer.roles.includes('steward') && this.post.isDown(),
      unconfirmed: await this.unconfirmed(visit),
      backup: viewer.roles.includes('steward') ? await this.backups?.status() : undefined,
    });
  }

  /** The reader's unconfirmed address, if the service can send a code to it. */
  private async unconfirmed(visit: Visit): Promise<string | undefined> {
    const { person } = visit.viewer;
    if (person === undefined || !visit.sendsEmail) return undefined;
    return readOwnContact(await visit.read(noticesView), visit, person).awaiting?.address;
  }

  private async forOutsider(visit: Visit): Promise<VNode> {
    const { viewer } = visit;
    const tables = await readOwnTables(visit);
    const { custody, defence, governance } = tables;
    const materials = (code: string): string => custody.material.get(code)?.name ?? code;
    const tasks =
      visit.isPast || viewer.person === undefined
        ? []
        : await readTasks(visit, listAwaitingAttention(tables, { ...viewer, person: viewer.person }, visit.now));
    return Outside({
      visit,
      toDos: joinTasks(tasks, []),
      own: outsidePage(visit, custody, defence, materials, (by, at) => findRuleLink(governance, by, at)),
    });
  }

  private async forVisitor(visit: Visit): Promise<VNode> {
    return Visitors({
      visit,
      governance: await visit.read(protocolStatusView),
      toTry: this.example && (await renderThingsToTry(visit)),
      comingUp: await listComingUp(visit, [], []),
      live: await renderRunningLivePages(visit),
      stories: await renderLatestStoriesSection(visit),
    });
  }
}
