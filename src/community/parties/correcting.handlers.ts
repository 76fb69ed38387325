// The handler that renames a party. The handler for `RetireParty` is in the custody module, which knows whether a party
// was ever used.
import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { loadRenamingContext } from '../directory/renaming.ts';
import { membership, memberStream } from '../directory/membership.ts';
import { partyRenamingDecider } from './correcting.ts';
import { RenameParty } from './party.commands.ts';
import { partyStream } from '../directory/party.ts';

@CommandHandler(RenameParty)
export class RenamePartyHandler extends DeciderHandler(partyRenamingDecider, RenameParty, {
  stream: ({ party }) => partyStream(party),
  context: ({ party }, load, { actor }) => ({
    officer: load(membership, memberStream(actor)),
    ...loadRenamingContext(party, actor, load),
  }),
}) {}
