// Routes for polls.
import { Controller, Get, Post, Put } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  listOf,
  notFound,
  Paging,
  PathId,
  Reading,
  Rejects,
  rowOf,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { mapPage, toListOptions } from '#runtime';
import { EndPoll, OpenPoll, ReplyToPoll } from './poll.commands.ts';
import { POLL_KINDS } from './poll.events.ts';
import { POLL_STATES } from './poll.ts';
import { withTally } from './polls.queries.ts';
import { pollsView } from './polls.view.ts';

const pollRow = rowOf(
  pollsView.tables.poll,
  {
    key: { format: 'uuid', description: 'The poll’s id.' },
    question: 'What the group is asked.',
    kind: { enum: POLL_KINDS, description: 'Whether the answers are texts or timestamps.' },
    answers: listOf({ type: 'string' }, 'What members can tick. Dates are in order of time.'),
    by: 'Id of the member who asked.',
    state: { enum: POLL_STATES, description: 'Whether members can still reply.' },
    openedAt: 'When it was opened.',
    closesAt: 'When it closes, or when it was closed.',
    closedBy: 'Id of the member who closed it; null if it is open, or if its time ran out.',
  },
  {
    replies: { type: 'integer', description: 'How many members have replied.' },
    ticks: listOf({ type: 'integer' }, 'For each answer, how many members it suits.'),
  },
);

const replyRow = rowOf(pollsView.tables.reply, {
  key: '`<PollId>.<PersonId>`.',
  poll: 'The poll’s id.',
  person: 'Id of the member who replied.',
  ticked: listOf({ type: 'integer' }, 'The indexes of the answers that suit them, from 0. Empty if none does.'),
});

const PollIdParam = () => PathId('poll', 'The poll’s id.');

@Controller('polls')
export class PollsController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes('Open a poll', 'For members. It opens at once, decides nothing, and closes after 14 days.')
  @Creates()
  @Rejects('MembersOnly', 'PollNeedsAnswers', 'PollMixesAnswersAndDates', 'PollRepeatsAnswer', 'PollDateHasPassed')
  open(@Command(OpenPoll) command: OpenPoll, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':poll/reply')
  @ForLinkedPersons()
  @Describes('Reply to a poll', 'For members. Replaces your earlier reply. Every member sees what you ticked.')
  @Rejects('MembersOnly', 'NoSuchPoll', 'PollIsClosed', 'NoSuchPollAnswer')
  reply(@Command(ReplyToPoll) command: ReplyToPoll, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':poll/closure')
  @ForLinkedPersons()
  @Describes('Close a poll', 'For its author and for stewards. It cannot be opened again.')
  @Rejects('MembersOnly', 'NoSuchPoll', 'MayNotClosePoll', 'PollIsClosed')
  close(@Command(EndPoll) command: EndPoll, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes('List polls', 'For members. The newest first.')
  @Answers('Poll', pollRow, 'page')
  @Rejects('MembersOnly')
  async list(@Reading() at: Reading, @Listing(Paging) paging: Paging, @Viewing() viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(pollsView, at);
    const page = tables.poll.list({ ...toListOptions(paging), order: 'newest' });
    const polls = mapPage(page, (row) => withTally(tables, row));
    return answer(position, polls);
  }

  @Get(':poll')
  @ForLinkedPersons()
  @Describes('Get a poll, with its totals', 'For members.')
  @Answers('Poll', pollRow)
  @Rejects('MembersOnly')
  async one(@PollIdParam() id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables, row } = await this.readPoll(id, at, viewer);
    return answer(position, withTally(tables, row));
  }

  @Get(':poll/replies')
  @ForLinkedPersons()
  @Describes('List who ticked what in a poll', 'For members. In the order in which they first replied.')
  @Answers('PollReply', replyRow, 'page')
  @Rejects('MembersOnly')
  async replies(
    @PollIdParam() poll: string,
    @Reading() at: Reading,
    @Listing(Paging) paging: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.readPoll(poll, at, viewer);
    return answer(position, tables.reply.list({ ...toListOptions(paging), where: { poll } }));
  }

  private async readPoll(id: string, at: Reading, viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(pollsView, at);
    return { position, tables, row: tables.poll.get(id) ?? notFound('poll', id) };
  }
}
