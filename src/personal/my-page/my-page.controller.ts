// Routes for My page.
import { Controller, Get, Optional, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { listActsOfPerson, actsView, communityView, readAnyName, type Somebody } from '#community';
import { accountsView, materialCustodyView } from '#custody';
import { defenceLogView } from '#defence/defence-log';
import {
  amendmentsView,
  commentsView,
  delegationsView,
  disputesView,
  pollingView,
  protocolStatusView,
  sessionsView,
  trusteesView,
  withNamesInTitles,
} from '#governance';
import {
  Answers,
  Describes,
  ForLinkedPersons,
  Listing,
  LogReader,
  Paging,
  Reading,
  Secrets,
  ServiceClock,
  createPositionTimeLookup,
  Viewing,
  Views,
  answer,
  timeDependentAnswer,
} from '#http';
import { instantOf } from '#kernel';
import { toPageOptions } from '#runtime';
import { readOwnContact, noticesView } from '../notices/index.ts';
import { act, page } from './my-page.schemas.ts';
import { buildMyPage } from './my-page.ts';
import { NO_TASKS, TaskSource } from './task-source.service.ts';

@Controller('my-page')
export class MyPageController {
  constructor(
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
    @Optional() private readonly tasks: TaskSource = NO_TASKS,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes('Get your membership, tasks and recent actions', 'All parts reflect the same log position.')
  @Answers('MyPage', page)
  async mine(@Reading() at: Reading, @Viewing() viewer: Somebody, @Req() request: FastifyRequest) {
    const { position, tables: community } = await this.views.read(communityView, at);
    const same = { ...at, asOf: position, waitFor: position };
    const [
      acts,
      governance,
      sessions,
      trustees,
      polling,
      delegations,
      disputes,
      comments,
      amendments,
      custody,
      held,
      defence,
    ] = await Promise.all([
      this.views.read(actsView, same),
      this.views.read(protocolStatusView, same),
      this.views.read(sessionsView, same),
      this.views.read(trusteesView, same),
      this.views.read(pollingView, same),
      this.views.read(delegationsView, same),
      this.views.read(disputesView, same),
      this.views.read(commentsView, same),
      this.views.read(amendmentsView, same),
      this.views.read(materialCustodyView, same),
      this.views.read(accountsView, same),
      this.views.read(defenceLogView, same),
    ]);
    const decrypt = (sealed: string) => this.secrets.open(sealed);
    const tables = {
      community,
      acts: acts.tables,
      governance: withNamesInTitles(governance.tables, (person) => readAnyName(community, person, viewer, decrypt)),
      sessions: sessions.tables,
      trustees: trustees.tables,
      polling: polling.tables,
      delegations: delegations.tables,
      disputes: disputes.tables,
      comments: comments.tables,
      amendments: amendments.tables,
      custody: custody.tables,
      accounts: held.tables,
      defence: defence.tables,
    };
    const now = instantOf(at.asOf === undefined ? this.clock.now() : createPositionTimeLookup(this.log)(position));
    const notices = await this.views.read(noticesView, same);
    const mine = buildMyPage(tables, viewer, decrypt, now);
    return timeDependentAnswer(position, {
      ...mine,
      tasks: await this.tasks.tasksFor(request, position, now, mine.waiting),
      contact: readOwnContact(notices.tables, this.secrets, viewer.person),
    });
  }

  @Get('acts')
  @ForLinkedPersons()
  @Describes('List what you did, and what was done in your name', 'Newest first.')
  @Answers('Act', act, 'page')
  async acts(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging, @Viewing() viewer: Somebody) {
    const { position, tables } = await this.views.read(actsView, at);
    return answer(position, listActsOfPerson(tables, viewer.person, toPageOptions({ after: cursor, limit })));
  }
}
