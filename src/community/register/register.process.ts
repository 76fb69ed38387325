// Admits a confirmed import's members in batches.
import { commandToRun, process } from '#runtime';
import type { EnterMembers } from './register.commands.ts';
import type { RegisterEvent } from './register.ts';

export const memberImportProcess = process<RegisterEvent>()({
  name: 'entering-members',
  version: 1,
  opens: {
    ImportConfirmed: ({ data }) => ({ key: data.import, due: data.entersAt }),
    MembersEntered: ({ data }) => (data.left === 0 ? undefined : { key: data.import }),
  },
  discharges: { MembersEntered: ({ data }) => data.import, ImportRejected: ({ data }) => data.import },
  run: ({ key }) => commandToRun<EnterMembers>('EnterMembers', { import: key }),
});
