// Serves the page on which a steward or the proposer sees who has not voted, and reminds them.
import { Controller } from '@nestjs/common';
import { assertMembersOnly, communityView } from '#community';
import { shareableOriginOf } from '#web/pages/community/people/shareable-origin.ts';
import { Acting, Command, ForLinkedPersons, LogReader, PublicUrl, SeeOther, Views, type Html } from '#http';
import { alertsView } from '#personal/alerts';
import { noticesView } from '#personal/notices';
import { runInSteps } from '#runtime';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { countMissingBallots } from '#governance/voting/early-close.queries.ts';
import { findLastReminder } from '#governance/voting/reminder.ts';
import { composeVoteMessage, SHARE_SCRIPTS } from '../proposals/share.tsx';
import { loadProposalSubject } from '../proposals/subjects.ts';
import { RemindVoters } from '#governance/voting/reminder.commands.ts';
import { mayRemind, RemindersPage } from './reminders.page.tsx';
import { countReached, mustBeTold, reachOf, reminderReach } from './reminders.ts';
import { hasYetToVote, loadVotersPage } from './voters.ts';

@Controller('proposals/:proposal')
export class ReminderPages {
  constructor(
    private readonly forms: Forms,
    private readonly log: LogReader,
    private readonly pages: Pages,
    private readonly site: PublicUrl,
    private readonly views: Views,
  ) {}

  @Page('reminders')
  async reminders(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { person } = visit.viewer;
    if (person === undefined) return new SeeOther(visit.signInPath);
    assertMembersOnly(visit.viewer);
    const { row, href } = await loadProposalSubject(visit);
    if (!mayRemind(visit, row) || row.frozenAt === null) {
      if (visit.refused) throw visit.refused.rejection;
      return new SeeOther(visit.to(`${href}/roll`));
    }
    const tables = await visit.read(protocolStatusView);
    const then = await this.views.read(communityView, { asOf: row.frozenAt, waitFor: row.frozenAt });
    const channels = {
      alerts: await visit.read(alertsView),
      emails: visit.sendsEmail ? await visit.read(noticesView) : undefined,
    };
    const isAwaited = hasYetToVote(tables, row, then.tables);
    const reaches = reminderReach(visit, tables, row, channels);
    const missing = countMissingBallots(tables, row);
    const reach = (one: string) => reachOf(visit, row, reaches, one);
    const voters = await loadVotersPage(visit, isAwaited, (one) => visit.words.reminders.notes[reach(one)]);
    const seen = {
      row,
      missing,
      others: missing - Number(isAwaited(person)),
      reached: await runInSteps(countReached(reaches, channels)),
      voters,
      toTell: voters.rows.filter((one) => mustBeTold(reach(one.person))).map(({ name }) => name),
      last: findLastReminder(this.log, row.key, visit.position),
      message: composeVoteMessage(visit, row, shareableOriginOf(visit.origin, this.site)),
    };
    return this.pages.show(visit, {
      title: visit.words.reminders.title,
      scripts: SHARE_SCRIPTS,
      main: RemindersPage({ visit, seen }),
    });
  }

  @Form('reminders', 'reminders')
  @ForLinkedPersons()
  remind(@Command(RemindVoters) command: RemindVoters, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/proposals/${command.proposal}/reminders`);
  }
}
