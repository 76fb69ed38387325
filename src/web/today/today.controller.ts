// Today: what is going on, and what waits for the reader.
import { Controller, Inject, Optional } from '@nestjs/common';
import type { VNode } from 'preact';
import { actsView } from '#community';
import { maySee } from '#kernel';
import { accountsView, materialCustodyView } from '#custody';
import { defenceLogView } from '#defence/defence-log';
import {
  amendmentsView,
  commentsView,
  delegationsView,
  disputesView,
  mandatesView,
  pollingView,
  protocolStatusView,
  sessionsView,
  trusteesView,
} from '#governance';
import { Backups, ExampleCast, Post, type Html } from '#http';
import { listAwaitingAttention } from '#personal/my-page';
import { readOwnContact, noticesView, shouldWarnOfNoMail } from '#personal/notices';
import { FeatureTasks } from '../feature-tasks.ts';
import { renderUpcomingGatheringsSection } from '#defence/gatherings/pages/list.page.tsx';
import { findRuleLink } from '../kit/rules.ts';
import { renderRunningLivePages } from '#chronicle/live/pages/section.tsx';
import { Pages } from '../pages.ts';
import { Page, Visiting } from '../routing.ts';
import { renderLatestStoriesSection } from '#chronicle/stories/pages/list.page.tsx';
import type { Visit } from '../visit.ts';
import { dashboard, type DashboardTables } from './dashboard.ts';
import { Dashboard } from './dashboard.page.tsx';
import { Lookups } from './lookups.ts';
import { marksOf } from './marks.ts';
import { outsidePage } from './outside.ts';
import { NoCommunity, Outside, Visitors } from './visitors.page.tsx';
import { publicPage, type PublicShown } from './visitors.ts';

@Controller()
export class TodayPages {
  constructor(
    private readonly pages: Pages,
    private readonly lookups: Lookups,
    private readonly tasks: FeatureTasks,
    private readonly post: Post,
    @Optional() @Inject(ExampleCast) private readonly example?: ExampleCast,
    @Optional() @Inject(Backups) private readonly backups?: Backups,
  ) {}

  @Page('')
  async today(@Visiting() visit: Visit): Promise<Html> {
    if (!visit.community) return this.pages.show(visit, { title: '', main: NoCommunity({ visit }) });
    if (maySee(visit.viewer, ['community'])) return this.members(visit);
    const [governance, mandates] = await Promise.all([visit.read(protocolStatusView), visit.read(mandatesView)]);
    const shown = publicPage(visit, governance, mandates);
    const isWall = visit.query['wall'] !== undefined;
    const isOutside = visit.viewer.parties.length > 0 && !isWall;
    const gatherings = isWall
      ? null
      : [
          await renderRunningLivePages(visit),
          await renderUpcomingGatheringsSection(visit),
          await renderLatestStoriesSection(visit),
        ];
    const main = isOutside
      ? [await this.outside(visit, shown), gatherings]
      : Visitors({ visit, shown, isWall, gatherings });
    return this.pages.show(visit, {
      title: isOutside ? visit.words.today.title : '',
      marks: marksOf(visit, governance),
      wall: isWall,
      main,
    });
  }

  private async members(visit: Visit): Promise<Html> {
    const tables = await this.tables(visit);
    const isWall = visit.query['wall'] !== undefined;
    const shown = await dashboard(visit, tables, this.lookups, this.tasks.read, isWall);
    const noLetters =
      this.example === undefined && !visit.isPast && !isWall && shouldWarnOfNoMail(this.post.means, visit.viewer);
    const unconfirmed = visit.isPast || isWall ? undefined : await this.unconfirmed(visit);
    const seesBackup = !visit.isPast && !isWall && visit.viewer.roles.includes('steward');
    const backup = seesBackup && this.backups ? { last: await this.backups.last() } : undefined;
    const gatherings = [
      await renderRunningLivePages(visit),
      await renderUpcomingGatheringsSection(visit),
      !isWall && (await renderLatestStoriesSection(visit)),
    ];
    const main = Dashboard({ visit, shown, isWall, noLetters, unconfirmed, backup, gatherings });
    return this.pages.show(visit, {
      title: visit.words.today.title,
      marks: marksOf(visit, tables.governance, tables.defence),
      wall: isWall,
      main,
    });
  }

  /** The reader's address that waits to be confirmed, where letters arrive at all. */
  private async unconfirmed(visit: Visit): Promise<string | undefined> {
    const { person } = visit.viewer;
    if (person === undefined || this.post.means === 'file') return undefined;
    return readOwnContact(await visit.read(noticesView), visit, person).awaiting?.address;
  }

  private async outside(visit: Visit, shown: PublicShown): Promise<VNode> {
    const { viewer } = visit;
    const tables = await this.tables(visit);
    const materials = (code: string): string => tables.custody.material.get(code)?.name ?? code;
    const tasks =
      visit.isPast || viewer.person === undefined
        ? []
        : await this.tasks.read(visit, listAwaitingAttention(tables, { ...viewer, person: viewer.person }, visit.now));
    return Outside({
      visit,
      tasks,
      shown,
      own: outsidePage(
        visit,
        tables.custody,
        tables.defence,
        materials,
        (by) => findRuleLink(tables.governance, by)?.title,
      ),
    });
  }

  private async tables(visit: Visit): Promise<DashboardTables> {
    const [
      governance,
      mandates,
      defence,
      custody,
      delegations,
      acts,
      comments,
      amendments,
      sessions,
      trustees,
      polling,
      disputes,
      held,
    ] = await Promise.all([
      visit.read(protocolStatusView),
      visit.read(mandatesView),
      visit.read(defenceLogView),
      visit.read(materialCustodyView),
      visit.read(delegationsView),
      visit.read(actsView),
      visit.read(commentsView),
      visit.read(amendmentsView),
      visit.read(sessionsView),
      visit.read(trusteesView),
      visit.read(pollingView),
      visit.read(disputesView),
      visit.read(accountsView),
    ]);
    return {
      community: visit.people,
      governance,
      mandates,
      defence,
      custody,
      delegations,
      acts,
      comments,
      amendments,
      sessions,
      trustees,
      polling,
      disputes,
      accounts: held,
    };
  }
}
