// Command handlers for materials, lots, offers and requests.
import { CommandHandler } from '@nestjs/cqrs';
import { materialStream, membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import { handles, type StreamsOf } from '#runtime';
import { LapseForbiddenOffer, LapseForbiddenRequest } from '../impact/grandfathering.commands.ts';
import { loadRecordedHandoverContext } from '../recorded-handovers/recorded-handover.ts';
import { transferConfirmationDecider } from './confirming.ts';
import { loadIntakeContext, lotRegistrationDecider } from './intake.ts';
import {
  AcceptOffer,
  ConfirmTransfer,
  DeclineOffer,
  LapseOffer,
  OfferCustody,
  RegisterLot,
  WithdrawOffer,
} from './lot.commands.ts';
import { lotStream } from '../lot-state/lot.events.ts';
import type { Lot } from '../lot-state/lot.ts';
import { RegisterMaterial } from './material.commands.ts';
import { catalogueDecider } from './material.ts';
import { DeclineRequest, RequestMaterial, WithdrawRequest } from './request.commands.ts';
import { loadRequestContext } from './request.context.ts';
import { requestStream } from '../lot-state/request.events.ts';
import { requestDecider } from './request.ts';
import { loadAnswerContext, loadOfferContext } from './transfer.context.ts';
import { offerAnswerDecider, offerDecider, offerLapseDecider } from './transfer.ts';

const offerAnswerStreams: StreamsOf<typeof offerAnswerDecider> = {
  stream: ({ lot }) => lotStream(lot),
  context: (command, load, act, lot: Lot) => loadAnswerContext(lot, command, load, act),
};

const requestStreams: StreamsOf<typeof requestDecider> = {
  stream: (command, act) => requestStream('request' in command ? command.request : act.newId()),
  context: loadRequestContext,
};

/** Asks for material. An outsider's request that a protocol forbids is refused and recorded as a siphon attempt. */
@CommandHandler(RequestMaterial)
export class RequestMaterialHandler extends DeciderHandler(requestDecider, RequestMaterial, requestStreams) {}

/** Completes a handover. If a protocol forbids an outsider to accept, that is recorded as a siphon attempt too. */
@CommandHandler(AcceptOffer)
export class AcceptOfferHandler extends DeciderHandler(offerAnswerDecider, AcceptOffer, offerAnswerStreams) {}

@CommandHandler(RegisterMaterial)
export class RegisterMaterialHandler extends DeciderHandler(catalogueDecider, RegisterMaterial, {
  stream: (command) => materialStream(command.material),
  context: (_, load, { actor }) => ({ membership: load(membership, memberStream(actor)) }),
}) {}

@CommandHandler(RegisterLot)
export class RegisterLotHandler extends DeciderHandler(lotRegistrationDecider, RegisterLot, {
  stream: (_, act) => lotStream(act.newId()),
  context: loadIntakeContext,
}) {}

@CommandHandler(OfferCustody)
export class OfferCustodyHandler extends DeciderHandler(offerDecider, OfferCustody, {
  stream: ({ lot }) => lotStream(lot),
  context: (command, load, act, lot: Lot) => loadOfferContext(lot, command, load, act),
}) {}

@CommandHandler(ConfirmTransfer)
export class ConfirmTransferHandler extends DeciderHandler(transferConfirmationDecider, ConfirmTransfer, {
  stream: ({ lot }) => lotStream(lot),
  context: (command, load, act, lot: Lot) => loadRecordedHandoverContext(lot, command, load, act),
}) {}

@CommandHandler(DeclineOffer)
export class DeclineOfferHandler extends DeciderHandler(offerAnswerDecider, DeclineOffer, offerAnswerStreams) {}

@CommandHandler(WithdrawOffer)
export class WithdrawOfferHandler extends DeciderHandler(offerAnswerDecider, WithdrawOffer, offerAnswerStreams) {}

@CommandHandler(DeclineRequest)
export class DeclineRequestHandler extends DeciderHandler(requestDecider, DeclineRequest, requestStreams) {}

@CommandHandler(WithdrawRequest)
export class WithdrawRequestHandler extends DeciderHandler(requestDecider, WithdrawRequest, requestStreams) {}

export const serviceCommands = [
  handles(offerLapseDecider, [LapseOffer, LapseForbiddenOffer], { stream: ({ lot }) => lotStream(lot) }),
  handles(requestDecider, [LapseForbiddenRequest], requestStreams),
];
