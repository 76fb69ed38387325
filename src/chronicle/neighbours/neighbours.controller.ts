import { Controller, Delete, Get, Post } from '@nestjs/common';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Describes,
  ForLinkedPersons,
  Listing,
  notFound,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { OUTBOUND_REJECTIONS } from '#outbound';
import { NeighbourAddress, RemoveNeighbour } from './neighbour.commands.ts';
import { Neighbourhood } from './neighbourhood.service.ts';
import { neighbourById, listNeighbours } from './neighbours.queries.ts';
import { NeighbourAnswer, neighbourRow } from './neighbours.schemas.ts';
import { neighboursView } from './neighbours.view.ts';

@Controller('neighbours')
export class NeighboursController {
  constructor(
    private readonly commands: Commands,
    private readonly neighbourhood: Neighbourhood,
    private readonly views: Views,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Add another community as a neighbour',
    'For stewards. The service reads the other community’s key now, and its checkpoint and bulletin every hour.',
  )
  @Answers(NeighbourAnswer)
  @Rejects('StewardRequired', 'AlreadyNeighbour', 'OwnAddress', ...OUTBOUND_REJECTIONS)
  add(@Command(NeighbourAddress) address: NeighbourAddress, @Acting() acting: Acting, @Viewing() viewer: Viewer) {
    return this.neighbourhood.add(address, acting, viewer);
  }

  @Delete(':neighbour')
  @ForLinkedPersons()
  @Describes('Remove a neighbour', 'For stewards. What was witnessed stays on record.')
  @Rejects('StewardRequired', 'NoSuchNeighbour')
  remove(@Command(RemoveNeighbour) command: RemoveNeighbour, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @Public()
  @Describes('List neighbours, with their latest news', 'In the order in which they were first added.')
  @Answers('Neighbour', neighbourRow, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging) {
    const { position, tables } = await this.views.read(neighboursView, at);
    return answer(position, listNeighbours(tables, { after: cursor, limit }));
  }

  @Get(':neighbour')
  @Public()
  @Describes('Get a neighbour', 'This also works for a neighbour that was removed.')
  @Answers('Neighbour', neighbourRow)
  async one(@PathId('neighbour', 'The neighbour’s id.') id: string, @Reading() at: Reading) {
    const { position, tables } = await this.views.read(neighboursView, at);
    return answer(position, neighbourById(tables, id) ?? notFound('neighbour', id));
  }
}
