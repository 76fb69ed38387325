import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import { communityView } from '#community';
import type { Viewer } from '#kernel';
import {
  Acting,
  answer,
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
  Viewing,
  Views,
} from '#http';
import { listVisibleFacilities, facilityById, listVisibleRuns } from '../production.queries.ts';
import { facilitySchema, runSchema } from '../production.schemas.ts';
import { productionView } from '../production.view.ts';
import { AddRecipe, DescribeFacility, RetireRecipe } from './facility.commands.ts';

const MANAGEMENT_REJECTIONS = ['NoSuchFacility', 'MayNotManageFacility', 'InAnotherName'];

@Controller('facilities')
export class FacilityController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Put(':facility')
  @ForLinkedPersons()
  @Describes('Describe a facility, or change its state', 'For stewards and anyone acting for the facility.')
  @Rejects(...MANAGEMENT_REJECTIONS, 'FacilityStateOutOfOrder', 'NoSuchPlace', 'NotInTheCatalogue', 'NothingThere')
  describe(@Command(DescribeFacility) command: DescribeFacility, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':facility/recipes')
  @ForLinkedPersons()
  @Describes(
    'Add a recipe to a facility',
    'A recipe gives the proportions that its runs are compared with. For stewards and anyone acting for the ' +
      'facility.',
  )
  @Creates()
  @Rejects(
    ...MANAGEMENT_REJECTIONS,
    'TooManyRecipes',
    'NotInTheCatalogue',
    'NothingThere',
    'PiecesAreWhole',
    'MassNeeded',
    'MassContradictsQuantity',
    'RunIsIncomplete',
    'MoreOutThanIn',
  )
  addRecipe(@Command(AddRecipe) command: AddRecipe, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':facility/recipes/:recipe')
  @ForLinkedPersons()
  @Describes('Retire a recipe', 'Past runs keep the recipe they followed.')
  @Rejects(...MANAGEMENT_REJECTIONS, 'NoSuchRecipe')
  retireRecipe(@Command(RetireRecipe) command: RetireRecipe, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes('List facilities', 'Members see them all. Others see those they represent.')
  @Answers('Facility', facilitySchema, 'page')
  async list(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables, people } = await this.readProductionAndPeople(at);
    return answer(position, { rows: listVisibleFacilities(tables, people, viewer) });
  }

  @Get(':facility')
  @ForLinkedPersons()
  @Describes('Get a facility, with its recipes')
  @Answers('Facility', facilitySchema)
  async one(@PathId('facility') id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables, people } = await this.readProductionAndPeople(at);
    return answer(position, facilityById(tables, people, viewer, id) ?? notFound('facility', id));
  }

  @Get(':facility/runs')
  @ForLinkedPersons()
  @Describes(
    'List a facility’s runs',
    'Newest first. Members see them all. Others see runs of their own facility or material.',
  )
  @Answers('Run', runSchema, 'page')
  async runs(
    @PathId('facility') facility: string,
    @Reading() at: Reading,
    @Listing(Paging) page: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(productionView, at);
    return answer(position, listVisibleRuns(tables, viewer, { facility }, { after: page.cursor, limit: page.limit }));
  }

  private async readProductionAndPeople(at: Reading) {
    const { position, tables } = await this.views.read(productionView, at);
    return {
      position,
      tables,
      people: (await this.views.read(communityView, { asOf: position, waitFor: position })).tables,
    };
  }
}
