// The handlers that correct a party. Those for `RetireParty` and `JoinParty` are in the custody area, which knows where
// a party was used.
import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { loadRenamingContext } from '../directory/renaming.ts';
import { membership, memberStream } from '../directory/membership.ts';
import { partyRenamingDecider } from './correcting.ts';
import { partyKeepingDecider } from './doubles.ts';
import { KeepPartyApart, RenameParty } from './party.commands.ts';
import { partyStream } from '../directory/party.ts';

@CommandHandler(RenameParty)
export class RenamePartyHandler extends DeciderHandler(partyRenamingDecider, RenameParty, {
  stream: ({ party }) => partyStream(party),
  context: ({ party }, load, { actor }) => ({
    officer: load(membership, memberStream(actor)),
    ...loadRenamingContext(party, actor, load),
  }),
}) {}

@CommandHandler(KeepPartyApart)
export class KeepPartyApartHandler extends DeciderHandler(partyKeepingDecider, KeepPartyApart, {
  stream: ({ party }) => partyStream(party),
  context: (_, load, { actor }) => ({ officer: load(membership, memberStream(actor)) }),
}) {}
