// Routes for the results of votes: protocols in force, and resolutions.
import { Controller, Get, Post } from '@nestjs/common';
import { toListOptions, SUSPENSION_GROUNDS } from '#community';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Describes,
  ForLinkedPersons,
  Listing,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  Views,
  answer,
  notFound,
  objectOf,
  rowOf,
} from '#http';
import { CLAUSES } from './clause.commands.ts';
import { TEXT_REJECTIONS } from './text-checks.ts';
import { RenewProtocol } from './proposal.commands.ts';
import { protocolStatusView } from './protocol-status.view.ts';
import type { SuspendedClause } from './protocol-status.tables.ts';

const { tables: shapes } = protocolStatusView;
const clauses = { type: 'array', items: { oneOf: Object.values(CLAUSES) } };
const suspended = objectOf<SuspendedClause>({
  clause: { type: 'string' },
  ground: { type: 'string', enum: SUSPENSION_GROUNDS, description: 'The ground for suspending the clause.' },
  by: { type: 'string', format: 'uuid', description: 'Id of the guardian who suspended it.' },
  until: {
    type: 'string',
    format: 'date-time',
    description: 'When the clause applies again, unless its text has been replaced.',
  },
});
const protocolRow = rowOf(shapes.protocol, {
  key: 'Code of the protocol.',
  charterRevision: {
    minimum: 1,
    description:
      'The charter revision that brought this text into force. Proposals to change it quote this in `writtenAgainst`.',
  },
  clauses: { ...clauses, description: 'The clauses that the service enforces.' },
  suspended: { type: 'array', items: suspended, description: 'The clauses that are currently suspended.' },
  title: 'The protocol’s title.',
  proposal: 'Id of the proposal that enacted this text.',
  enactedAt: 'When this text came into force.',
  until: 'The protocol’s expiry date, if it has one.',
  announcedAt: 'When its upcoming expiry was announced; null until then.',
});
const resolutionRow = rowOf(shapes.resolution, {
  key: { format: 'uuid', description: 'The proposal’s id.' },
  title: 'The resolution’s title.',
  adoptedAt: 'When the resolution was adopted.',
});

@Controller('protocols')
export class ProtocolController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Post(':protocol/renewal')
  @ForLinkedPersons()
  @Describes(
    'Propose renewing a protocol',
    'Creates a draft from the text in force, with a new end date or none. It then goes through the same steps as any proposal.',
  )
  @Rejects('CommunityNotInForce', 'MembersOnly', ...TEXT_REJECTIONS)
  renew(@Command(RenewProtocol) command: RenewProtocol, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @Public()
  @Describes('Protocols in force')
  @Answers(protocolRow, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) paging: Paging) {
    const { position, tables } = await this.views.read(protocolStatusView, at);
    return answer(position, tables.protocol.list(toListOptions(paging)));
  }

  @Get(':protocol')
  @Public()
  @Describes('One protocol in force, by its code')
  @Answers(protocolRow)
  async one(@PathId('protocol') protocol: string, @Reading() at: Reading) {
    const { position, tables } = await this.views.read(protocolStatusView, at);
    return answer(position, tables.protocol.get(protocol) ?? notFound('protocol', protocol));
  }
}

@Controller('resolutions')
export class ResolutionController {
  constructor(private readonly views: Views) {}

  @Get()
  @Public()
  @Describes('Adopted resolutions')
  @Answers(resolutionRow, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) paging: Paging) {
    const { position, tables } = await this.views.read(protocolStatusView, at);
    return answer(position, tables.resolution.list(toListOptions(paging)));
  }
}
