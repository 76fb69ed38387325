// Routes for holds on the lots at an incident's place.
import { Controller, Get, Post } from '@nestjs/common';
import { IsUUID } from 'class-validator';
import { isHoldActive } from '#community';
import { holdsView, lotsOnHold, materialCustodyView } from '#custody';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  LogReader,
  momentOf,
  notFound,
  Paging,
  PathId,
  Reading,
  Rejects,
  ServiceClock,
  timeDependentAnswer,
  Viewing,
  Views,
} from '#http';
import { defined, type Viewer } from '#kernel';
import { Doc, Optional } from '#validation';
import { maySeeIncidents } from '../incidents/index.ts';
import { LiftHold, OrderHold } from './response.commands.ts';
import { holdRow, holdWithLots } from './response.schemas.ts';

class HoldListing extends Paging {
  @Doc('Only holds ordered for the incident with this id.')
  @Optional()
  @IsUUID()
  readonly incident?: string;
}

const idsOf = (lots: readonly { readonly key: string }[]): string[] => lots.map(({ key }) => key);

@Controller()
export class HoldsController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
  ) {}

  @Post('incidents/:incident/holds')
  @ForLinkedPersons()
  @Describes(
    'Put the lots at an incident’s place on hold',
    'For keepers and guardians, if the charter’s rule `holds` is on. The lots can then only be moved and counted, and stay on ' +
      'hold when moved. Within 30 days, only a proposal of the kind `repeat-hold` can put the same place on hold again.',
  )
  @Creates()
  @Rejects('MayNotOrderHold', 'NoHolds', 'NoSuchIncident', 'IncidentOver')
  @Rejects('HoldNeedsPlace', 'OnHoldAlready', 'HoldNeedsVote')
  order(@Command(OrderHold) command: OrderHold, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('holds/:hold/lifting')
  @ForLinkedPersons()
  @Describes('Lift a hold on lots', 'For stewards.')
  @Rejects('MayNotLiftHold', 'NoSuchHold', 'HoldOver')
  lift(@Command(LiftHold) command: LiftHold, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('holds')
  @ForLinkedPersons()
  @Describes('List holds on lots', 'Newest first. For members.')
  @Answers('Hold', holdRow, 'page')
  async list(
    @Reading() at: Reading,
    @Listing(HoldListing) { cursor, limit, incident }: HoldListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(holdsView, at);
    if (!maySeeIncidents(viewer)) return timeDependentAnswer(position, { rows: [] });
    const now = momentOf(at, this.log, this.clock);
    const page = tables.hold.find({
      where: defined({ incident }),
      order: 'newest',
      ...defined({ after: cursor, limit }),
    });
    return timeDependentAnswer(position, {
      ...page,
      rows: page.rows.map((row) => ({ ...row, standing: isHoldActive(row, now) })),
    });
  }

  @Get('holds/:hold')
  @ForLinkedPersons()
  @Describes('Get a hold, with its lots', 'For members.')
  @Answers('HoldDetail', holdWithLots)
  async one(@PathId('hold', 'The hold’s id.') id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(holdsView, at);
    const row = (maySeeIncidents(viewer) ? tables.hold.get(id) : undefined) ?? notFound('hold', id);
    const standing = isHoldActive(row, momentOf(at, this.log, this.clock));
    const custody = await this.views.read(materialCustodyView, { asOf: position, waitFor: position });
    const { there, moved } = standing ? lotsOnHold(tables, custody.tables, row) : { there: [], moved: [] };
    return timeDependentAnswer(position, { ...row, standing, lots: idsOf(there), moved: idsOf(moved) });
  }
}
