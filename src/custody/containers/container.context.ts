// Loads the state that the decisions in container.handlers.ts need.
import { defined, type Act } from '#kernel';
import type { Load } from '#runtime';
import { loadDestination } from '../movements/destination.ts';
import { loadHolder } from '../lot-state/holder.ts';
import { lotStream } from '../lot-state/lot.events.ts';
import { lotFold, type HeldLot } from '../lot-state/lot.ts';
import { loadAnswerContext } from '../lots/transfer.context.ts';
import { loadMovementContext } from '../movements/in-hand.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { MoveContainer, PackLots, RegisterContainer } from './container.commands.ts';
import type { Container, KnownContainer } from './container.ts';
import { containerRejections } from './rejections.ts';

export function requireContainer(state: Container): KnownContainer {
  if (!state) throw containerRejections.NoSuchContainer();
  return state;
}

export const loadContents = ({ container, lots }: KnownContainer, load: Load): HeldLot[] =>
  lots
    .map((id) => load(lotFold, lotStream(id)))
    .filter((lot): lot is HeldLot => lot.status === 'held' && lot.container === container);

/** A new container takes its holder from its first lot. */
export function loadNewContainerContext({ lots = [], place }: RegisterContainer, load: Load, act: Act) {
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

/**
 * Reads the holder from the lots inside, not from the container. The two differ when the community has taken the lots
 * into trust.
 */
export function loadContainerContext(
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

export function loadContainerAnswerContext(place: string | undefined, load: Load, act: Act, state: KnownContainer) {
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
