import { Controller, Get, Post } from '@nestjs/common';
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
  withProperties,
} from '#http';
import { Names, namesSchema } from '#community/directory/names.service.ts';
import {
  AcceptContainer,
  DeclineContainer,
  MoveContainer,
  OfferContainer,
  PackLots,
  RecordContainerAcceptance,
  RegisterContainer,
  UnpackLots,
  WithdrawContainer,
} from './container.commands.ts';
import { containerById, listVisibleContainers, lotsInside } from './containers.queries.ts';
import { containersView } from './containers.view.ts';

const NAMED_COLUMNS = ['custodian', 'offeredTo'] as const;
const containerRow = rowOf(
  containersView.tables.container,
  {
    key: { format: 'uuid', description: 'The container’s id.' },
    name: 'What people call the container; empty for an outside party that did not name it.',
    custodian: 'Id of the party that holds it.',
    place: 'Id of the place where it is; null if an outside party took it without naming one.',
    location: 'The name of that place, or of the last one known.',
    offer: 'Id of the open offer, if any.',
    offeredTo: 'Id of the party that it is offered to.',
  },
  { names: namesSchema(NAMED_COLUMNS) },
);

const HOLDER_REJECTIONS = ['NotTheCustodian', 'InAnotherName', 'AlreadyOffered', 'HeldInTrust'] as const;
const PACKING_REJECTIONS = [
  'NoLotChosen',
  'NoSuchLot',
  'LotIsEmpty',
  'LotIsPacked',
  'LotOnHold',
  'ContainerHasOneHolder',
  'PlaceIsInOtherHands',
] as const;
const ANSWER_REJECTIONS = ['NoSuchContainer', 'NoSuchOffer', 'InAnotherName'] as const;
const TRANSFER_REJECTIONS = [
  'CannotHold',
  'FacilityNotInUse',
  'FacilityDoesNotTake',
  'DeniedByProtocol',
  'DeniedByBarrier',
  'LotOnHold',
  'LotMustTravelAlone',
] as const;

@Controller('containers')
export class ContainerController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly names: Names,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Pack lots into a new container',
    'For anyone acting for their holder. Packed lots move only with the container.',
  )
  @Creates()
  @Rejects(...HOLDER_REJECTIONS, ...PACKING_REJECTIONS, 'NoSuchPlace')
  register(@Command(RegisterContainer) command: RegisterContainer, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':container/packings')
  @ForLinkedPersons()
  @Describes('Pack more lots into a container', 'They move to the container’s place.')
  @Rejects('NoSuchContainer', ...HOLDER_REJECTIONS, ...PACKING_REJECTIONS, 'ContainerIsFull')
  pack(@Command(PackLots) command: PackLots, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':container/unpackings')
  @ForLinkedPersons()
  @Describes('Take lots out of a container', 'They stay at its place. An empty container can be packed again.')
  @Rejects('NoSuchContainer', ...HOLDER_REJECTIONS, 'NoLotChosen', 'NotInContainer', 'LotOnHold')
  unpack(@Command(UnpackLots) command: UnpackLots, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':container/moves')
  @ForLinkedPersons()
  @Describes('Move a container with all its lots', 'For anyone acting for its holder.')
  @Rejects('NoSuchContainer', ...HOLDER_REJECTIONS, 'NoSuchPlace', 'PlaceIsInOtherHands')
  move(@Command(MoveContainer) command: MoveContainer, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':container/offers')
  @ForLinkedPersons()
  @Describes(
    'Offer a container',
    'Each lot is checked against the protocols. If one is refused, none is offered, and the refusal names that ' +
      'lot.',
  )
  @Creates()
  @Rejects(
    'NoSuchContainer',
    ...HOLDER_REJECTIONS,
    'ContainerIsEmpty',
    'NotTheOwner',
    'OfferedToItsHolder',
    ...TRANSFER_REJECTIONS,
  )
  offer(@Command(OfferContainer) command: OfferContainer, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':container/offers/:offer/acceptance')
  @ForLinkedPersons()
  @Describes(
    'Accept the offer of a container',
    'For the recipient. Each lot is checked against the protocols now in force. If one is refused, none changes ' +
      'hands.',
  )
  @Rejects(
    ...ANSWER_REJECTIONS,
    'NotTheRecipient',
    'NoSuchPlace',
    'CustodyHasMoved',
    'ContainerOfferBroken',
    ...TRANSFER_REJECTIONS,
  )
  accept(@Command(AcceptContainer) command: AcceptContainer, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':container/offers/:offer/refusal')
  @ForLinkedPersons()
  @Describes('Decline the offer of a container', 'For the recipient.')
  @Rejects(...ANSWER_REJECTIONS, 'NotTheRecipient')
  decline(@Command(DeclineContainer) command: DeclineContainer, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':container/offers/:offer/collection')
  @ForLinkedPersons()
  @Describes(
    'Record that the recipient took all that is in a container',
    'For keepers, if the recipient has no representative for transfers. The empty container stays with its holder.',
  )
  @Rejects(...ANSWER_REJECTIONS, 'OnlyKeepersRecord', 'AnswersForItself', 'ContainerOfferBroken', 'LotMustTravelAlone')
  @Rejects('CannotHold', 'CustodyHasMoved', 'DeniedByProtocol', 'DeniedByBarrier', 'LotOnHold')
  collected(@Command(RecordContainerAcceptance) command: RecordContainerAcceptance, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':container/offers/:offer/withdrawal')
  @ForLinkedPersons()
  @Describes('Withdraw the offer of a container', 'For its holder.')
  @Rejects(...ANSWER_REJECTIONS, 'NotTheCustodian')
  withdraw(@Command(WithdrawContainer) command: WithdrawContainer, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List containers',
    'Newest first. Members see them all. Others see the containers they hold or are offered.',
  )
  @Answers('Container', containerRow, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(containersView, at);
    return this.names.answerPage(
      position,
      viewer,
      NAMED_COLUMNS,
      listVisibleContainers(tables, viewer, { after: cursor, limit }),
    );
  }

  @Get(':container')
  @ForLinkedPersons()
  @Describes('Get a container, with its lots')
  @Answers(
    'ContainerDetail',
    withProperties(containerRow, {
      lots: { type: 'array', items: { type: 'string' }, description: 'Ids of the lots inside.' },
    }),
  )
  async one(@PathId('container', 'The container’s id.') id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(containersView, at);
    const row = { ...(containerById(tables, viewer, id) ?? notFound('container', id)), lots: lotsInside(tables, id) };
    return this.names.answerRow(position, viewer, NAMED_COLUMNS, row);
  }
}
