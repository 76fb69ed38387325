import { handles } from '#runtime';
import { memberStream } from '../directory/membership.ts';
import { findIndispensableRoles } from '../directory/office.ts';
import { partyStream } from '../directory/party.ts';
import { person, personStream } from '../directory/person.ts';
import { loadImportEntry } from '../register/imported-member.ts';
import { repeatedIdentityDecider, repeatedPartyDecider, repeatedStandingDecider } from './repeating.ts';
import {
  RecordRestore,
  RepeatClaim,
  RepeatDeparture,
  RepeatIdentityReplacement,
  RepeatLossOfRole,
  RepeatPartyExpulsion,
  RepeatReinstatement,
  RepeatRelinkingStop,
  RepeatRemoval,
  RepeatSuspension,
} from './restore.commands.ts';
import { restoreDecider, RESTORES_STREAM } from './restore.ts';

export const serviceCommands = [
  handles(restoreDecider, [RecordRestore], { stream: () => RESTORES_STREAM }),
  handles(repeatedStandingDecider, [RepeatDeparture, RepeatLossOfRole, RepeatSuspension, RepeatReinstatement], {
    stream: (command) => memberStream(command.person),
    context: async (command, load, _act, { roles }) => ({
      indispensable: findIndispensableRoles(roles, command.person, load),
      isRegistered: (await loadImportEntry(command.person, load)) !== undefined,
    }),
  }),
  handles(repeatedIdentityDecider, [RepeatRelinkingStop, RepeatClaim, RepeatIdentityReplacement], {
    stream: (command) => personStream(command instanceof RepeatClaim ? command.identity : command.person),
    context: (command, load) => ({ claimed: load(person, personStream(command.person)) }),
  }),
  handles(repeatedPartyDecider, [RepeatRemoval, RepeatPartyExpulsion], { stream: ({ party }) => partyStream(party) }),
];
