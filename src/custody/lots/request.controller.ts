// API routes for requesting a lot or an amount of a material.
import { Controller, Get, Post } from '@nestjs/common';
import { IsIn, IsUUID } from 'class-validator';
import type { Viewer } from '#kernel';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  notFound,
  Paging,
  PathId,
  Reading,
  Rejects,
  rowOf,
  Viewing,
  Views,
  withTotal,
} from '#http';
import { Names, namesSchema } from '#community/directory/names.service.ts';
import { requestById, countRequestsIfCheap, listRequests } from '../material-custody/material-custody.queries.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { REQUEST_STATES, type RequestState } from '../material-custody/request.rows.ts';
import { DeclineRequest, RequestMaterial, WithdrawRequest } from './request.commands.ts';
import { Doc, Optional } from '#validation';
import { REQUEST_COLUMNS } from './columns.schemas.ts';

const { tables: shapes } = materialCustodyView;
const NAMED = ['party', 'holder', 'requestedBy'] as const;
const requestRow = rowOf(shapes.request, REQUEST_COLUMNS, { names: namesSchema(NAMED) });

class RequestListing extends Paging {
  @Doc('Only requests from the party with this id.')
  @Optional()
  @IsUUID()
  readonly party?: string;

  @Doc('Only requests for the lot with this id.')
  @Optional()
  @IsUUID()
  readonly lot?: string;

  @Doc('Only requests to the holder with this id.')
  @Optional()
  @IsUUID()
  readonly holder?: string;

  @Doc('Only requests in this state. Defaults to `open` if `holder` is the only other filter.')
  @Optional()
  @IsIn(REQUEST_STATES)
  readonly state?: RequestState;
}

@Controller('requests')
export class RequestController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly names: Names,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Request a lot, or an amount of a material',
    'For representatives of a registered party. If a protocol denies the request, it is refused with ' +
      '`DeniedByProtocol` and recorded: from an outside party, that is a siphon attempt. Otherwise the holder ' +
      'answers next, by declining it or by making an offer with `POST /lots/{lot}/offers` that names it in ' +
      '`request`. An outside party may make 100 requests an hour.',
  )
  @Creates()
  @Rejects('MayNotRequest', 'InAnotherName', 'NoSuchLot', 'HeldAlready', 'DeniedByProtocol', 'DeniedByBarrier')
  @Rejects('LotIsEmpty', 'AskForLotOrMaterial', 'NotInTheCatalogue', 'NothingThere', 'PiecesAreWhole')
  ask(@Command(RequestMaterial) command: RequestMaterial, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':request/refusal')
  @ForLinkedPersons()
  @Describes(
    'Decline a request for material',
    'For the lot’s holder, or a keeper if no lot is named. To grant a request instead, make an offer that names ' +
      'it in `request`.',
  )
  @Rejects('NoSuchRequest', 'NotTheCustodian', 'InAnotherName', 'RequestSettled', 'RequestBeingAnswered')
  decline(@Command(DeclineRequest) command: DeclineRequest, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':request/withdrawal')
  @ForLinkedPersons()
  @Describes('Withdraw a request for material', 'For representatives of the party that made it.')
  @Rejects('NoSuchRequest', 'MayNotRequest', 'InAnotherName', 'RequestSettled', 'RequestBeingAnswered')
  withdraw(@Command(WithdrawRequest) command: WithdrawRequest, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List requests for material, and what became of them',
    'Newest first. Members see them all. Others see their own, and those for lots they hold. Requests that a ' +
      'protocol denied are at `/refused-requests`.',
  )
  @Answers('MaterialRequest', requestRow, 'counted page')
  async list(
    @Reading() at: Reading,
    @Listing(RequestListing) { cursor, ...filter }: RequestListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(materialCustodyView, at);
    const page = listRequests(tables, viewer, { ...filter, after: cursor });
    return this.names.answerPage(
      position,
      viewer,
      NAMED,
      withTotal(page, cursor, () => countRequestsIfCheap(tables, viewer, filter)),
    );
  }

  @Get(':request')
  @ForLinkedPersons()
  @Describes('Get a request for material')
  @Answers('MaterialRequest', requestRow)
  async one(@PathId('request') request: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(materialCustodyView, at);
    return this.names.answerRow(
      position,
      viewer,
      NAMED,
      requestById(tables, viewer, request) ?? notFound('request', request),
    );
  }
}
