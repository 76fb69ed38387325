// API routes for reading transfers and their outcomes.
import { Controller, Get } from '@nestjs/common';
import { IsIn, IsUUID } from 'class-validator';
import type { Viewer } from '#kernel';
import {
  Answers,
  Describes,
  ForLinkedPersons,
  Listing,
  notFound,
  Paging,
  PathId,
  Reading,
  rowOf,
  Viewing,
  Views,
  withTotal,
} from '#http';
import { Names, namesSchema } from '#community/directory/names.service.ts';
import {
  listUnexplainedDifferences,
  transferById,
  countTransfersIfCheap,
  listTransfers,
} from '../material-custody/material-custody.queries.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { Doc, Optional } from '#validation';
import { TRANSFER_STATES, type TransferState } from '../material-custody/transfer.rows.ts';
import { TRANSFER_COLUMNS } from './columns.schemas.ts';

const { tables: shapes } = materialCustodyView;
const NAMED = ['from', 'to', 'owner', 'offeredBy', 'settledBy', 'explainedBy'] as const;
const transferRow = rowOf(shapes.transfer, TRANSFER_COLUMNS, { names: namesSchema(NAMED) });

class TransferListing extends Paging {
  @Doc('Only offers of the lot with this id.')
  @Optional()
  @IsUUID()
  readonly lot?: string;

  @Doc('Only offers to the party with this id.')
  @Optional()
  @IsUUID()
  readonly to?: string;

  @Doc('Only offers from the party with this id.')
  @Optional()
  @IsUUID()
  readonly from?: string;

  @Doc('Only transfers in this state. Defaults to `offered` if `to` or `from` is the only other filter.')
  @Optional()
  @IsIn(TRANSFER_STATES)
  readonly state?: TransferState;
}

class DifferenceListing extends Paging {
  @Doc('Only loads given by the party with this id.')
  @Optional()
  @IsUUID()
  readonly from?: string;
}

@Controller('transfers')
export class TransferController {
  constructor(
    private readonly views: Views,
    private readonly names: Names,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List transfers: offers and what became of them',
    'Newest first. Members see them all. Others see the transfers they are a party to.',
  )
  @Answers('Transfer', transferRow, 'counted page')
  async list(
    @Reading() at: Reading,
    @Listing(TransferListing) { cursor, ...filter }: TransferListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(materialCustodyView, at);
    const page = listTransfers(tables, viewer, { ...filter, after: cursor });
    return this.names.answerPage(
      position,
      viewer,
      NAMED,
      withTotal(page, cursor, () => countTransfersIfCheap(tables, viewer, filter)),
    );
  }

  @Get('unexplained')
  @ForLinkedPersons()
  @Describes(
    'List transfers with a difference that the giver has yet to explain',
    'Oldest first. Members see them all. Others see their own.',
  )
  @Answers('Transfer', transferRow, 'counted page')
  async unexplained(
    @Reading() at: Reading,
    @Listing(DifferenceListing) { cursor, ...filter }: DifferenceListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(materialCustodyView, at);
    return this.names.answerPage(
      position,
      viewer,
      NAMED,
      listUnexplainedDifferences(tables, viewer, { ...filter, after: cursor }),
    );
  }

  @Get(':transfer')
  @ForLinkedPersons()
  @Describes('Get a transfer')
  @Answers('Transfer', transferRow)
  async one(@PathId('transfer') transfer: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(materialCustodyView, at);
    return this.names.answerRow(
      position,
      viewer,
      NAMED,
      transferById(tables, viewer, transfer) ?? notFound('transfer', transfer),
    );
  }
}
