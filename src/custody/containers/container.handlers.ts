// Command handlers for containers. Each one loads every lot in the container.
import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import type { StreamsOf } from '#runtime';
import { loadOfferContext } from '../lots/transfer.context.ts';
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
import {
  loadContainerAnswerContext,
  loadContainerContext,
  loadContents,
  loadNewContainerContext,
  requireContainer,
} from './container.context.ts';
import { containerStream } from './container.ts';
import { packingDecider } from './packing.ts';
import { containerAnswerDecider, containerOfferDecider } from './shipping.ts';

/** Accepts every lot in a container. An outsider's acceptance that a protocol forbids is recorded as a siphon attempt. */
@CommandHandler(AcceptContainer)
export class AcceptContainerHandler extends DeciderHandler(containerAnswerDecider, AcceptContainer, {
  stream: ({ container }) => containerStream(container),
  context: ({ place }, load, act, state) => loadContainerAnswerContext(place, load, act, requireContainer(state)),
}) {}

const packingStreams: StreamsOf<typeof packingDecider> = {
  stream: (command, act) => containerStream('container' in command ? command.container : act.newId()),
  context: (command, load, act, state) =>
    'container' in command
      ? loadContainerContext(command, load, act, requireContainer(state))
      : loadNewContainerContext(command, load, act),
};

@CommandHandler(RegisterContainer)
export class RegisterContainerHandler extends DeciderHandler(packingDecider, RegisterContainer, packingStreams) {}

@CommandHandler(PackLots)
export class PackLotsHandler extends DeciderHandler(packingDecider, PackLots, packingStreams) {}

@CommandHandler(UnpackLots)
export class UnpackLotsHandler extends DeciderHandler(packingDecider, UnpackLots, packingStreams) {}

@CommandHandler(MoveContainer)
export class MoveContainerHandler extends DeciderHandler(packingDecider, MoveContainer, packingStreams) {}

@CommandHandler(OfferContainer)
export class OfferContainerHandler extends DeciderHandler(containerOfferDecider, OfferContainer, {
  stream: ({ container }) => containerStream(container),
  context: (terms, load, act, state) => ({
    contents: loadContents(requireContainer(state), load).map((lot) => ({
      lot,
      context: { ...loadOfferContext(lot, terms, load, act), ...act },
    })),
  }),
}) {}

const containerAnswerStreams: StreamsOf<typeof containerAnswerDecider> = {
  stream: ({ container }) => containerStream(container),
  context: (_, load, act, state) => loadContainerAnswerContext(undefined, load, act, requireContainer(state)),
};

/** Completes an offer whose recipient has no account to accept it with. */
@CommandHandler(RecordContainerAcceptance)
export class RecordContainerAcceptanceHandler extends DeciderHandler(
  containerAnswerDecider,
  RecordContainerAcceptance,
  containerAnswerStreams,
) {}

@CommandHandler(DeclineContainer)
export class DeclineContainerHandler extends DeciderHandler(
  containerAnswerDecider,
  DeclineContainer,
  containerAnswerStreams,
) {}

@CommandHandler(WithdrawContainer)
export class WithdrawContainerHandler extends DeciderHandler(
  containerAnswerDecider,
  WithdrawContainer,
  containerAnswerStreams,
) {}
