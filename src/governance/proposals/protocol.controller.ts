// Routes for the results of votes: protocols and resolutions.
import { Controller, Get, Post } from '@nestjs/common';
import { IsIn } from 'class-validator';
import { SUSPENSION_GROUNDS, BODIES } from '#community';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForAccessKeys,
  ForLinkedPersons,
  Listing,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  Viewing,
  Views,
  answer,
  notFound,
  objectOf,
  rowOf,
} from '#http';
import type { Viewer } from '#kernel';
import { mapPage, toListOptions } from '#runtime';
import { Doc, Optional } from '#validation';
import { CLAUSES } from '../proposal-state/clause.commands.ts';
import { ENACTED_STATES } from '../protocol-status/courses.rows.ts';
import { TEXT_REJECTIONS } from './text-checks.ts';
import { RenewProtocol } from './proposal.commands.ts';
import { MarkResolutionDone, ReopenResolution } from './resolution.commands.ts';
import { RESOLUTION_STATES, type ResolutionState } from '../protocol-status/resolutions.rows.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import type { SuspendedClause } from '../protocol-status/protocol-status.tables.ts';
import {
  findEnforcedProtocol,
  listProtocolsByState,
  STATE_FILTERS,
  type ProtocolWithState,
  type StateFilter,
} from '../protocol-status/protocols.queries.ts';

/** Refusals are recorded by a later area, which this one may not import. `DashboardsModule` provides this. */
export abstract class RefusalCounts {
  /** The siphon attempts up to a log position, by protocol code. Undefined if the viewer may not see them. */
  abstract read(viewer: Viewer, position: number): Promise<ReadonlyMap<string, number> | undefined>;
}

/** An access key is never given a person's id, not even a public one. */
const withoutGuardians = (clauses: readonly SuspendedClause[]) => clauses.map((one) => ({ ...one, by: null }));

const toProtocolShown = (viewer: Viewer, row: ProtocolWithState, counts: ReadonlyMap<string, number> | undefined) => ({
  ...row,
  suspended: viewer.accessKey === undefined ? row.suspended : withoutGuardians(row.suspended),
  refusals: counts ? (counts.get(row.key) ?? 0) : null,
});

class ProtocolFilter extends Paging {
  @Doc(
    'Only protocols in this state, or `all` that have ever been in force. The default is `in-force` and `suspended`.',
  )
  @Optional()
  @IsIn(STATE_FILTERS)
  readonly state?: StateFilter;
}

class ResolutionFilter extends Paging {
  @Doc('Only resolutions in this state. By default, all that were ever in force.')
  @Optional()
  @IsIn(RESOLUTION_STATES)
  readonly state?: ResolutionState;
}

const { tables: shapes } = protocolStatusView;
const clauses = { type: 'array', items: { oneOf: Object.values(CLAUSES) } };
const suspended = objectOf<SuspendedClause>({
  clause: { type: 'string' },
  ground: { type: 'string', enum: SUSPENSION_GROUNDS, description: 'The ground for suspending the clause.' },
  by: {
    type: ['string', 'null'],
    format: 'uuid',
    description: 'Id of the guardian who suspended it. Null only for a read key.',
  },
  until: {
    type: 'string',
    format: 'date-time',
    description: 'When the clause applies again, unless its text has been replaced.',
  },
});
const protocolRow = rowOf(
  shapes.protocol,
  {
    key: 'Code of the protocol.',
    charterRevision: {
      minimum: 1,
      description:
        'The charter revision that brought this text into force. To propose changing it, send this as ' +
        '`writtenAgainst`.',
    },
    clauses: { ...clauses, description: 'The clauses that the service enforces.' },
    suspended: { type: 'array', items: suspended, description: 'The clauses that are currently suspended.' },
    title: 'The protocol’s title.',
    proposal: 'Id of the proposal that enacted this text.',
    decidedBy: { enum: BODIES, description: 'Who voted on this text.' },
    enactedAt: 'When this text came into force.',
    until: 'The protocol’s expiry date, if it has one.',
    announcedAt: 'When its upcoming expiry was announced; null until then.',
  },
  {
    state: {
      type: 'string',
      enum: ENACTED_STATES,
      description: 'A protocol is `suspended` while any of its clauses is. Its other clauses still apply.',
    },
    refusals: {
      type: ['integer', 'null'],
      minimum: 0,
      description:
        'How many siphon attempts it has refused, under any version of its text. Null for non-members, unless the ' +
        'charter makes totals public.',
    },
  },
);
const resolutionRow = rowOf(shapes.resolution, {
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

@Controller('protocols')
export class ProtocolController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly refusals: RefusalCounts,
  ) {}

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

  @Get()
  @Public()
  @ForAccessKeys('read')
  @Describes(
    'List protocols and their status',
    'By default, those in force. Use `state` to list those that were repealed or have expired, with their last ' +
      'text.',
  )
  @Answers('Protocol', protocolRow, 'page')
  async list(@Reading() at: Reading, @Listing(ProtocolFilter) filter: ProtocolFilter, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const page = listProtocolsByState(tables, toListOptions(filter));
    const counts = await this.refusals.read(viewer, position);
    return answer(
      position,
      mapPage(page, (row) => toProtocolShown(viewer, row, counts)),
    );
  }

  @Get(':protocol')
  @Public()
  @ForAccessKeys('read')
  @Describes('Get a protocol in force by its code')
  @Answers('Protocol', protocolRow)
  async one(@PathId('protocol') protocol: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const row = findEnforcedProtocol(tables, protocol) ?? notFound('protocol', protocol);
    return answer(position, toProtocolShown(viewer, row, await this.refusals.read(viewer, position)));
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
  async list(@Reading() at: Reading, @Listing(ResolutionFilter) filter: ResolutionFilter) {
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const { state } = filter;
    return answer(position, tables.resolution.list({ ...toListOptions(filter), ...(state && { where: { state } }) }));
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
