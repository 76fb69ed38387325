// API routes for taking in loads, and for tares and open matters.
import { Controller, Get, Post } from '@nestjs/common';
import { IsIn } from 'class-validator';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  ForRoles,
  Listing,
  Paging,
  Reading,
  Rejects,
  rowOf,
  Views,
} from '#http';
import { UNITS } from '#kernel';
import { toPageOptions } from '#runtime';
import { Doc, Optional } from '#validation';
import { OpenMatter, RecordTare, RemoveTare, ResolveMatter, TakeInLoad } from './intake.commands.ts';
import { ENTRY_KINDS } from './intake.events.ts';
import { yardView } from './yard.view.ts';

const STATES = ['open', 'resolved'] as const;

class MatterListing extends Paging {
  @Doc('Which matters to list. By default the open ones.')
  @Optional()
  @IsIn(STATES)
  readonly state?: (typeof STATES)[number];
}

const unit = { enum: UNITS, description: 'UN/CEFACT code of the unit.' };

const tareRow = rowOf(yardView.tables.tare, {
  key: { format: 'uuid', description: 'The tare’s id.' },
  name: 'What the container or vehicle is called.',
  amount: 'Its empty weight.',
  unit,
});

const matterRow = rowOf(yardView.tables.matter, {
  key: { format: 'uuid', description: 'The matter’s id.' },
  kind: { enum: ENTRY_KINDS, description: 'The kind of entry that was refused.' },
  amount: 'How much material moved.',
  unit,
  lot: 'Id of the lot that the entry named.',
  party: 'Id of the party that the material went to or came from.',
  typedParty: 'The name that was typed instead of choosing a party.',
  refusal: 'Name of the refusal.',
  occurredAt: 'When the material moved.',
  openedBy: 'Id of the person who made the entry.',
  state: { enum: STATES, description: 'Whether somebody has resolved it.' },
  resolution: 'What was done about it.',
  resolvedBy: 'Id of the person who resolved it.',
});

@Controller()
export class IntakeController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Post('intakes')
  @ForLinkedPersons()
  @Describes(
    'Take in a load of material',
    'For keepers, and for anyone acting for the member or facility that holds the load. The `id` in the response ' +
      'is the load’s lot. Set `confirmed` if the load is over 40 t net, or over a hundred times the median of the ' +
      'material’s last 15 loads.',
  )
  @Creates()
  @Rejects(
    'ImprobableLoad',
    'LoadBeforeCount',
    'TareNeedsMass',
    'TareTooHeavy',
    'OpeningStockTooLate',
    'OpeningStockNotBrought',
    'NothingThere',
    'PiecesAreWhole',
    'MethodDoesNotFit',
    'NotHappenedYet',
  )
  @Rejects(
    'MayNotTakeIn',
    'InAnotherName',
    'NotInTheCatalogue',
    'CannotHold',
    'NoSuchPlace',
    'DeniedByProtocol',
    'DeniedByBarrier',
  )
  @Rejects('FacilityNotInUse', 'FacilityDoesNotTake', 'PlaceIsInOtherHands')
  @Rejects('NoSuchLot', 'LotIsEmpty', 'LotsDoNotMix', 'AlreadyOffered', 'LotIsPacked', 'HeldInTrust', 'LotOnHold')
  @Rejects('LotIsOnLoan', 'BringerNotAMember', 'MembersOnly')
  takeIn(@Command(TakeInLoad) command: TakeInLoad, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('tares')
  @ForRoles('keeper', 'steward')
  @Describes(
    'Record a tare: the empty weight of a container or vehicle',
    'It replaces an earlier tare of the same name.',
  )
  @Creates()
  @Rejects('TareNeedsMass', 'NothingThere', 'PiecesAreWhole')
  recordTare(@Command(RecordTare) command: RecordTare, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('tares/:tare/removal')
  @ForRoles('keeper', 'steward')
  @Describes('Take a container or vehicle off the list of tares', 'Loads that were weighed with it do not change.')
  @Rejects('NoSuchTare')
  removeTare(@Command(RemoveTare) command: RemoveTare, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('tares')
  @ForRoles('member', 'auditor')
  @Describes('List tares: the empty weights of containers and vehicles')
  @Answers('Tare', tareRow, 'page')
  async tares(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging) {
    const { position, tables } = await this.views.read(yardView, at);
    return answer(position, tables.tare.list(toPageOptions({ after: cursor, limit })));
  }

  @Post('open-matters')
  @ForRoles('member')
  @Describes(
    'Record that material moved although its entry was refused',
    'Use this if the service refused an entry, but the material moved anyway. It opens a matter for a keeper or ' +
      'steward to resolve, and changes no quantity.',
  )
  @Creates()
  @Rejects('NotInTheCatalogue', 'NotHappenedYet')
  openMatter(@Command(OpenMatter) command: OpenMatter, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('open-matters/:matter/resolution')
  @ForRoles('keeper', 'steward')
  @Describes('Resolve an open matter', 'Correct the books first, then say here what was done.')
  @Rejects('NoSuchMatter', 'MatterResolvedAlready')
  resolveMatter(@Command(ResolveMatter) command: ResolveMatter, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('open-matters')
  @ForRoles('member', 'auditor')
  @Describes('List open matters: refused entries whose material moved anyway', 'Oldest first.')
  @Answers('Matter', matterRow, 'page')
  async matters(@Reading() at: Reading, @Listing(MatterListing) { cursor, limit, state = 'open' }: MatterListing) {
    const { position, tables } = await this.views.read(yardView, at);
    return answer(position, tables.matter.list({ where: { state }, ...toPageOptions({ after: cursor, limit }) }));
  }
}
