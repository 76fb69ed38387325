// Members' routes for calls for help.
import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import { IsUUID } from 'class-validator';
import { assertMembersOnly } from '#community';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  LogReader,
  momentOf,
  notFound,
  Paging,
  PathId,
  Reading,
  Rejects,
  Secrets,
  ServiceClock,
  timeDependentAnswer,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { Doc, Optional } from '#validation';
import {
  ChangeCallForHelp,
  EndCallForHelp,
  MarkPledgeArrived,
  OpenCallForHelp,
  RemovePledge,
} from './call.commands.ts';
import { callById, listCalls, listPledges } from './calls.queries.ts';
import { callRow, callWithPledges } from './calls.schemas.ts';
import { callsView } from './calls.view.ts';
import { callLinkCode } from './links.ts';

class CallListing extends Paging {
  @Doc('Only calls for the incident, gathering or rally with this id.')
  @Optional()
  @IsUUID()
  readonly subject?: string;
}

const NOT_ORGANISING = ['NoSuchCall', 'NotAnOrganiser'];
const BAD_APPEAL = ['CallEndsTooEarly', 'OnlyGatheringShowsCall', 'NoSuchNeed'];

@Controller('calls-for-help')
export class CallsController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Call for help',
    'Any member can call for help with an open incident or a rally called by a vote. A gathering’s organisers ' +
      'can call for help with it. You become an organiser of the call, along with all stewards and keepers. Next, ' +
      'get the link to share with `GET /calls-for-help/{call}`.',
  )
  @Creates()
  @Rejects(
    'MayNotCallForHelp',
    'NothingToHelpWith',
    'NoSuchGathering',
    'NotAnOrganiser',
    'GatheringOver',
    ...BAD_APPEAL,
  )
  open(@Command(OpenCallForHelp) command: OpenCallForHelp, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':call')
  @ForLinkedPersons()
  @Describes('Change a call for help', 'For its organisers. Replaces its text and its needs; the link stays the same.')
  @Rejects(...NOT_ORGANISING, ...BAD_APPEAL, 'CallEnded', 'NeedHasPledges')
  change(@Command(ChangeCallForHelp) command: ChangeCallForHelp, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':call/end')
  @ForLinkedPersons()
  @Describes('End a call for help', 'For its organisers. Its link then says that nothing more is needed.')
  @Rejects(...NOT_ORGANISING, 'CallEnded')
  end(@Command(EndCallForHelp) command: EndCallForHelp, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':call/pledges/:pledge/arrival')
  @ForLinkedPersons()
  @Describes('Mark a pledge as arrived', 'For the organisers.')
  @Rejects(...NOT_ORGANISING, 'NoSuchPledge', 'PledgeArrivedAlready')
  arrived(@Command(MarkPledgeArrived) command: MarkPledgeArrived, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':call/pledges/:pledge')
  @ForLinkedPersons()
  @Describes('Remove a pledge', 'For the organisers. It no longer counts, even if it was marked as arrived.')
  @Rejects(...NOT_ORGANISING, 'NoSuchPledge')
  remove(@Command(RemovePledge) command: RemovePledge, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes('List calls for help', 'For members. Newest first, including those that have ended.')
  @Answers('CallForHelp', callRow, 'page')
  @Rejects('MembersOnly')
  async list(
    @Reading() at: Reading,
    @Listing(CallListing) { cursor, limit, subject }: CallListing,
    @Viewing() viewer: Viewer,
  ) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(callsView, at);
    const now = momentOf(at, this.log, this.clock);
    return timeDependentAnswer(position, listCalls(tables, now, { subject, after: cursor, limit }));
  }

  @Get(':call')
  @ForLinkedPersons()
  @Describes('Get a call for help, with its link and its pledges', 'For members.')
  @Answers('CallForHelpDetail', callWithPledges)
  @Rejects('MembersOnly')
  async one(@PathId('call', 'The call’s id.') id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(callsView, at);
    const now = momentOf(at, this.log, this.clock);
    const call = callById(tables, id, now) ?? notFound('call for help', id);
    const pledges = listPledges(tables, id, now).map((one) => ({
      ...one,
      name: one.name && (this.secrets.open(one.name) ?? null),
    }));
    return timeDependentAnswer(position, { ...call, code: callLinkCode(this.secrets, id), pledges });
  }
}
