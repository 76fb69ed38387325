// Routes for the results of votes: protocols and resolutions.
import { Controller, Get, Post } from '@nestjs/common';
import { IsIn } from 'class-validator';
import { BODIES } from '#community';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  Paging,
  Public,
  Reading,
  Rejects,
  Viewing,
  Views,
  answer,
  rowOf,
} from '#http';
import type { Viewer } from '#kernel';
import { readPageOfDecisions, toListOptions, toPageOptions } from '#runtime';
import { Doc, Optional } from '#validation';
import { TEXT_REJECTIONS } from './text-checks.ts';
import { RenewProtocol } from './proposal.commands.ts';
import { MarkResolutionDone, ReopenResolution } from './resolution.commands.ts';
import { RESOLUTION_STATES, type ResolutionState } from '../protocol-status/resolutions.rows.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';

class ResolutionFilter extends Paging {
  @Doc('Only resolutions in this state. By default, all that were ever in force.')
  @Optional()
  @IsIn(RESOLUTION_STATES)
  readonly state?: ResolutionState;
}

const resolutionRow = rowOf(protocolStatusView.tables.resolution, {
  key: { format: 'uuid', description: 'The proposal’s id.' },
  title: 'The resolution’s title.',
  adoptedAt: 'When the resolution was adopted.',
  once: 'True for something to do once, and false for a standing rule.',
  decidedBy: { enum: BODIES, description: 'Who voted on it.' },
  replaces: { format: 'uuid', description: 'Id of the resolution whose place it took, if any.' },
  state: {
    enum: RESOLUTION_STATES,
    description: 'A vote makes it `replaced` or `ended`. A steward marks it as `done`, and can take that back.',
  },
  endedAt: 'When it was replaced, ended or marked as done. Null while it is in force.',
  endedBy: { format: 'uuid', description: 'Id of the proposal that replaced or ended it, if any.' },
  doneBy: { format: 'uuid', description: 'Id of the steward who marked it as done. Null unless it is `done`.' },
  note: 'That steward’s note on what was done.',
});

/** The routes that read protocols count refusals too, so they are in `defence/defence-log`. */
@Controller('protocols')
export class ProtocolController {
  constructor(private readonly commands: Commands) {}

  @Post(':protocol/renewal')
  @ForLinkedPersons()
  @Describes(
    'Propose renewing a protocol',
    'Creates a draft from the text in force, with a new end date or none. It then goes through the same steps as any proposal.',
  )
  @Creates()
  @Rejects('CommunityNotInForce', 'MembersOnly', ...TEXT_REJECTIONS)
  renew(@Command(RenewProtocol) command: RenewProtocol, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}

@Controller('resolutions')
export class ResolutionController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Get()
  @Public()
  @Describes(
    'List adopted resolutions',
    'Includes those that are no longer in force, but none that only ended another.',
  )
  @Answers('AdoptedResolution', resolutionRow, 'page')
  async list(@Reading() at: Reading, @Listing(ResolutionFilter) filter: ResolutionFilter, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const { state } = filter;
    const page = readPageOfDecisions(viewer, (later) =>
      tables.resolution.list({ ...toPageOptions(toListOptions(filter), later), ...(state && { where: { state } }) }),
    );
    return answer(position, page);
  }

  @Post(':proposal/completion')
  @ForLinkedPersons()
  @Describes(
    'Mark a resolution as done',
    'For stewards, and only if it is something to do once. It is then no longer in force.',
  )
  @Rejects('StewardRequired', 'NoSuchResolution', 'StandingResolution', 'ResolutionDoneAlready')
  markDone(@Command(MarkResolutionDone) command: MarkResolutionDone, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':proposal/reopening')
  @ForLinkedPersons()
  @Describes('Mark a resolution as not done', 'For stewards. A resolution that was marked as done is in force again.')
  @Rejects('StewardRequired', 'NoSuchResolution', 'ResolutionNotDone')
  reopen(@Command(ReopenResolution) command: ReopenResolution, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
