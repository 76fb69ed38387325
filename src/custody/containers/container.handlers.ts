// Command handlers for containers. Each one loads every lot in the container.
import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { defined, type Act } from '#kernel';
import { handles, type Load } from '#runtime';
import { loadDestination } from '../heaps/destination.ts';
import { loadHolder } from '../lots/holder.ts';
import { lotStream } from '../lots/lot.events.ts';
import { lotFold, type HeldLot } from '../lots/lot.ts';
import { loadAnswerContext, loadOfferContext } from '../lots/transfer.context.ts';
import { loadMovementContext } from '../movements/in-hand.ts';
import { custodyRejections } from '../rejections.ts';
import {
  AcceptContainer,
  DeclineContainer,
  MoveContainer,
  OfferContainer,
  PackLots,
  RegisterContainer,
  UnpackLots,
  WithdrawContainer,
} from './container.commands.ts';
import { containerStream, type Container, type KnownContainer } from './container.ts';
import { packingDecider } from './packing.ts';
import { containerRejections } from './rejections.ts';
import { containerAnswerDecider, containerOfferDecider } from './shipping.ts';

function requireContainer(state: Container): KnownContainer {
  if (!state) throw containerRejections.NoSuchContainer();
  return state;
}

const loadContents = ({ container, lots }: KnownContainer, load: Load): HeldLot[] =>
  lots
    .map((id) => load(lotFold, lotStream(id)))
    .filter((lot): lot is HeldLot => lot.status === 'held' && lot.container === container);

/** A new container takes its holder from its first lot. */
function loadNewContainerContext({ lots = [], place }: RegisterContainer, load: Load, act: Act) {
  const movement = loadMovementContext(lots, load, act);
  const [first] = movement.lots;
  if (!first) throw containerRejections.NoLotChosen();
  if (first.status === 'absent') throw custodyRejections.NoSuchLot({ lot: lots[0] });
  return {
    ...movement,
    contents: [],
    holder: loadHolder(first.custodian, movement.charter, load),
    ...loadDestination(place, load),
  };
}

/** The holder is read from the lots inside, so that the container follows them if the community takes them in trust. */
function loadContainerContext(
  { lots = [], place }: Partial<PackLots & MoveContainer>,
  load: Load,
  act: Act,
  state: KnownContainer,
) {
  const contents = loadContents(state, load);
  const movement = loadMovementContext([...contents.map(({ lot }) => lot), ...lots], load, act);
  const holder = loadHolder((contents[0] ?? state).custodian, movement.charter, load);
  return { ...movement, contents, holder, ...loadDestination(place ?? state.place, load) };
}

function loadContainerAnswerContext(place: string | undefined, load: Load, act: Act, state: KnownContainer) {
  const contents = loadContents(state, load);
  const offered = contents.flatMap((lot) => {
    if (!lot.offer) return [];
    const { transfer } = lot.offer;
    return {
      lot,
      transfer,
      context: { ...loadAnswerContext(lot, { transfer, ...defined({ place }) }, load, act), ...act },
    };
  });
  return { offered, lapsed: contents.filter(({ offer }) => !offer) };
}

/** Accepts every lot in a container. An outsider's acceptance that a protocol forbids is recorded as a siphon attempt. */
@CommandHandler(AcceptContainer)
export class AcceptContainerHandler extends DeciderHandler(containerAnswerDecider, AcceptContainer, {
  stream: ({ container }) => containerStream(container),
  context: ({ place }, load, act, state) => loadContainerAnswerContext(place, load, act, requireContainer(state)),
}) {}

export const containerBindings = [
  handles(packingDecider, [RegisterContainer, PackLots, UnpackLots, MoveContainer], {
    stream: (command, act) => containerStream('container' in command ? command.container : act.newId()),
    context: (command, load, act, state) =>
      'container' in command
        ? loadContainerContext(command, load, act, requireContainer(state))
        : loadNewContainerContext(command, load, act),
  }),
  handles(containerOfferDecider, [OfferContainer], {
    stream: ({ container }) => containerStream(container),
    context: (terms, load, act, state) => ({
      contents: loadContents(requireContainer(state), load).map((lot) => ({
        lot,
        context: { ...loadOfferContext(lot, terms, load, act), ...act },
      })),
    }),
  }),
  handles(containerAnswerDecider, [DeclineContainer, WithdrawContainer], {
    stream: ({ container }) => containerStream(container),
    context: (_, load, act, state) => loadContainerAnswerContext(undefined, load, act, requireContainer(state)),
  }),
];
