// The API route that shows where the stock came from and who holds it.
import { Controller, Get } from '@nestjs/common';
import { assertMembersOnly, readCommunity, communityView } from '#community';
import { answer, Answers, Describes, ForLinkedPersons, objectOf, Reading, Rejects, Viewing, Views } from '#http';
import { Names, namesSchema } from '#community/directory/names.service.ts';
import { UNITS, type Viewer } from '#kernel';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { stockFlows } from '../material-custody/stock.queries.ts';

const NAMED = ['holder'] as const;

const quantity = objectOf({
  amount: { type: 'string', description: 'An exact decimal.' },
  unit: { enum: UNITS, description: 'UN/CEFACT code of the unit.' },
});
const materialSumsSchema = (description: string, by: Readonly<Record<string, object>> = {}): object => ({
  type: 'array',
  description,
  items: objectOf({
    material: { type: 'string', description: 'The material’s code in the catalogue.' },
    quantity: { ...quantity, description: 'The sum of the lots.' },
    ...by,
  }),
});
const FLOWS = objectOf({
  sources: materialSumsSchema('Kilograms of each material by source.', {
    source: {
      type: ['string', 'null'],
      description: 'Where the lots came from. After the first 500 totals, the rest are summed under null.',
    },
  }),
  holders: materialSumsSchema('Kilograms of each material by holder.', {
    holder: {
      type: ['string', 'null'],
      format: 'uuid',
      description: 'The holder’s id; null for everything that individual people hold.',
    },
    names: namesSchema(NAMED),
  }),
  unweighed: materialSumsSchema('Stock that is not measured by mass. It is never converted.'),
});

@Controller('flows')
export class FlowController {
  constructor(
    private readonly views: Views,
    private readonly names: Names,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes('Get the stock by source and by holder', 'For members. For the figures of a period, use `/series`.')
  @Answers('Flows', FLOWS)
  @Rejects('MembersOnly')
  async all(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(materialCustodyView, at);
    const { tables: people } = await this.views.read(communityView, { asOf: position, waitFor: position });
    const community = readCommunity(people)?.community;
    const parties = [...people.party.scan()].map(({ key }) => key);
    const { sources, holders, unweighed } = stockFlows(tables, community === undefined ? [] : [community, ...parties]);
    const named = await this.names.createNameAdder(position, viewer, NAMED);
    return answer(position, {
      sources: sources.map(({ end, ...sum }) => ({ source: end, ...sum })),
      holders: holders.map(({ end, ...sum }) => named({ holder: end, ...sum })),
      unweighed,
    });
  }
}
