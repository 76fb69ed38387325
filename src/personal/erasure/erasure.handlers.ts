import { CommandHandler } from '@nestjs/cqrs';
import {
  loadImportEntry,
  findIndispensableRoles,
  isLinked,
  membership,
  memberStream,
  person,
  personStream,
  loadRepresentedParties,
} from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { DropErasureRequest, ErasePerson, OrderErasure, RequestErasure } from './erasure.commands.ts';
import { erasureDecider, type ErasureContext } from './erasure.ts';

const erasureStreamOf = (command: ErasePerson): string => memberStream(command.person);

const loadErasureContext = async (
  { person: id }: ErasePerson,
  load: Load,
  { actor, now }: Act,
): Promise<ErasureContext> => ({
  officer: load(membership, memberStream(actor)),
  isLinked: isLinked(load(person, personStream(id))),
  isRegistered: (await loadImportEntry(id, load)) !== undefined,
  representsParty: loadRepresentedParties(id, load, now).length > 0,
  indispensable: findIndispensableRoles(load(membership, memberStream(id)).roles, id, load),
});

@CommandHandler(RequestErasure)
export class RequestErasureHandler extends DeciderHandler(erasureDecider, RequestErasure, {
  stream: erasureStreamOf,
  context: loadErasureContext,
}) {}

@CommandHandler(DropErasureRequest)
export class DropErasureRequestHandler extends DeciderHandler(erasureDecider, DropErasureRequest, {
  stream: erasureStreamOf,
  context: loadErasureContext,
}) {}

@CommandHandler(ErasePerson)
export class ErasePersonHandler extends DeciderHandler(erasureDecider, ErasePerson, {
  stream: erasureStreamOf,
  context: loadErasureContext,
}) {}

@CommandHandler(OrderErasure)
export class OrderErasureHandler extends DeciderHandler(erasureDecider, OrderErasure, {
  stream: erasureStreamOf,
  context: loadErasureContext,
}) {}
