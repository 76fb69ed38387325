// The streams that an erasure reads and writes.
import { CommandHandler } from '@nestjs/cqrs';
import {
  enteredAs,
  indispensable,
  isLinked,
  membership,
  memberStream,
  person,
  personStream,
  representedBy,
} from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { DropErasureRequest, ErasePerson, OrderErasure, RequestErasure } from './erasure.commands.ts';
import { erasing, type ErasureContext } from './erasure.ts';

const stream = (command: ErasePerson): string => memberStream(command.person);

const context = async ({ person: id }: ErasePerson, load: Load, { actor, now }: Act): Promise<ErasureContext> => ({
  officer: load(membership, memberStream(actor)),
  isLinked: isLinked(load(person, personStream(id))),
  isRegistered: (await enteredAs(id, load)) !== undefined,
  representsParty: representedBy(id, load, now).length > 0,
  indispensable: indispensable(load(membership, memberStream(id)).roles, id, load),
});

@CommandHandler(RequestErasure)
export class RequestErasureHandler extends DeciderHandler(erasing, RequestErasure, { stream, context }) {}

@CommandHandler(DropErasureRequest)
export class DropErasureRequestHandler extends DeciderHandler(erasing, DropErasureRequest, { stream, context }) {}

@CommandHandler(ErasePerson)
export class ErasePersonHandler extends DeciderHandler(erasing, ErasePerson, { stream, context }) {}

@CommandHandler(OrderErasure)
export class OrderErasureHandler extends DeciderHandler(erasing, OrderErasure, { stream, context }) {}
