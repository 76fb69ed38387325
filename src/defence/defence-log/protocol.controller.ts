// Routes that read the status of protocols, with how many siphon attempts each has refused.
import { Controller, Get } from '@nestjs/common';
import { IsIn } from 'class-validator';
import { BODIES, SUSPENSION_GROUNDS } from '#community';
import {
  ENACTED_STATES,
  findEnforcedProtocol,
  listProtocolsByState,
  protocolStatusView,
  STATE_FILTERS,
  type ProtocolWithState,
  type StateFilter,
  type SuspendedClause,
} from '#governance';
import { CLAUSES } from '#governance/proposal-state/clause.commands.ts';
import {
  Answers,
  Describes,
  ForAccessKeys,
  Listing,
  Paging,
  PathId,
  Public,
  Reading,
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
import { clearanceOf } from './clearance.ts';
import { defenceLogView } from './defence-log.view.ts';
import { countRefusalsByRule } from './figures.queries.ts';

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
  protocolStatusView.tables.protocol,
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

/** Shares its name with the controller that renews a protocol, because the name is part of each operation's id. */
@Controller('protocols')
export class ProtocolController {
  constructor(private readonly views: Views) {}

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
    const counts = await this.countRefusals(viewer, position);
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
    return answer(position, toProtocolShown(viewer, row, await this.countRefusals(viewer, position)));
  }

  /** The siphon attempts up to a log position, by protocol code. Undefined if the viewer may not see them. */
  private async countRefusals(viewer: Viewer, position: number) {
    if (!clearanceOf(viewer).totals) return undefined;
    const { tables } = await this.views.read(defenceLogView, { asOf: position, waitFor: position });
    return countRefusalsByRule(tables);
  }
}
