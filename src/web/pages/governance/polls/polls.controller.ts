// Serves the pages of polls, to members only.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { Acting, Command, ForLinkedPersons, notFound, PublicUrl, type Html, type SeeOther } from '#http';
import { toPageOptions } from '#runtime';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { composePollMessage, SHARE_SCRIPTS } from '../proposals/share.tsx';
import { EndPoll, ReplyToPoll } from '#governance/polls/poll.commands.ts';
import type { PollState } from '#governance/polls/poll.ts';
import { withTally } from '#governance/polls/polls.queries.ts';
import { pollsView, replyKey } from '#governance/polls/polls.view.ts';
import { FilledPoll, toOpenPoll } from './asking.form.ts';
import { AskingPage } from './asking.page.tsx';
import { PollListPage } from './list.page.tsx';
import { PollPage } from './poll.page.tsx';

const MAX_POLLS_LISTED = 20;
const MAX_REPLIES_NAMED = 50;

@Controller('polls')
export class PollPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly site: PublicUrl,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const tables = await visit.read(pollsView);
    const list = (state: PollState) =>
      tables.poll.list({
        where: { state },
        order: 'newest',
        ...toPageOptions({ after: visit.query[state] || undefined, limit: MAX_POLLS_LISTED }),
      });
    const main = PollListPage({ visit, tables, open: list('open'), closed: list('closed') });
    return this.pages.show(visit, { title: visit.words.polls.title, main });
  }

  @Page('new')
  fresh(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    return this.pages.show(visit, { title: visit.words.polls.ask, alone: true, main: AskingPage({ visit }) });
  }

  @Form('', 'fresh')
  @ForLinkedPersons()
  async open(
    @Command(FilledPoll) filled: FilledPoll,
    @Visiting() visit: Visit,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    return this.forms.carryOut(await toOpenPoll(filled, visit.say.timeZone), acting, ({ id }) => `/polls/${id}`);
  }

  @Page(':poll')
  async one(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, params, query } = visit;
    assertMembersOnly(viewer);
    const { poll: id = '' } = params;
    const tables = await visit.read(pollsView);
    const poll = withTally(tables, tables.poll.get(id) ?? notFound('poll', id));
    const main = PollPage({
      visit,
      tables,
      poll,
      replies: tables.reply.list({
        where: { poll: id },
        ...toPageOptions({ after: query['cursor'] || undefined, limit: MAX_REPLIES_NAMED }),
      }),
      own: tables.reply.get(replyKey(id, viewer.person ?? '')),
      message: composePollMessage(visit, poll, this.site.url),
    });
    return this.pages.show(visit, { title: poll.question, scripts: SHARE_SCRIPTS, main });
  }

  @Form(':poll/reply', 'one')
  @ForLinkedPersons()
  reply(@Command(ReplyToPoll) command: ReplyToPoll, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.choose(command, acting, `/polls/${command.poll}`);
  }

  @Form(':poll/closure', 'one')
  @ForLinkedPersons()
  close(@Command(EndPoll) command: EndPoll, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/polls/${command.poll}`);
  }
}
