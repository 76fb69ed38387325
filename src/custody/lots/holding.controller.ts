// The route for who holds our stock.
import { Controller, Get } from '@nestjs/common';
import { IntersectionType, PickType } from '@nestjs/mapped-types';
import { assertMembersOnly } from '#community';
import { Names, namesSchema } from '#community/directory/names.service.ts';
import {
  Answers,
  Describes,
  ForAccessKeys,
  ForLinkedPersons,
  instant,
  Listing,
  objectOf,
  orNull,
  Paging,
  quantity,
  Reading,
  Rejects,
  text,
  uuid,
  Viewing,
  Views,
  withProperties,
} from '#http';
import { inBaseUnit, quantityOf, withMembersSight, type Viewer } from '#kernel';
import { mapPage } from '#runtime';
import { DocsFrom } from '#validation';
import { listOurLots } from '../material-custody/lots.queries.ts';
import type { CustodyTables, LotRow } from '../material-custody/material-custody.queries.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { LOT_COLUMNS } from './columns.schemas.ts';
import { LotQuery } from './lot.schemas.ts';

@DocsFrom(LotQuery, Paging)
class HoldingListing extends IntersectionType(PickType(LotQuery, ['material'] as const), Paging) {}

const NAMED = ['owner', 'custodian'] as const;

/** Only the community and registered parties have a row in `holder`. Any other id is a person's. */
function toHolding({ holder }: CustodyTables, row: LotRow) {
  const { key: lot, material, owner, custodian, heldFrom } = row;
  const unlessPerson = (id: string) => (holder.get(id) ? id : null);
  return {
    lot,
    material,
    quantity: inBaseUnit(quantityOf(row)),
    owner: unlessPerson(owner),
    custodian: unlessPerson(custodian),
    heldFrom,
  };
}

const HOLDING = objectOf<ReturnType<typeof toHolding>>({
  lot: uuid(),
  material: text(),
  quantity: quantity('How much the lot contains, in kilograms, litres or pieces.'),
  owner: orNull(uuid(), 'Id of the community or facility that owns the lot. Null if a person does.'),
  custodian: orNull(uuid(), 'Id of the community or party that holds the lot. Null if a person does.'),
  heldFrom: instant(LOT_COLUMNS.heldFrom),
});

@Controller('holdings')
export class HoldingController {
  constructor(
    private readonly views: Views,
    private readonly names: Names,
  ) {}

  @Get()
  @ForLinkedPersons()
  @ForAccessKeys('read', 'readsCustody')
  @Describes(
    'List the lots of our stock, with their owners and holders',
    'For members and auditors. The rows add up to `/balances`. They name no person and no place: `/lots` has those.',
  )
  @Answers('Holding', withProperties(HOLDING, { names: namesSchema(NAMED) }), 'page')
  @Rejects('MembersOnly')
  async list(
    @Reading() at: Reading,
    @Listing(HoldingListing) { cursor, ...filter }: HoldingListing,
    @Viewing() viewer: Viewer,
  ) {
    assertMembersOnly(withMembersSight(viewer));
    const { position, tables } = await this.views.read(materialCustodyView, at);
    const page = mapPage(listOurLots(tables, { ...filter, after: cursor }), (row) => toHolding(tables, row));
    return this.names.answerPage(position, viewer, NAMED, page);
  }
}
