// Admits a confirmed import's members in batches.
import { owes, process } from '#runtime';
import type { EnterMembers } from './register.commands.ts';
import type { RegisterEvent } from './register.ts';

export const enteringMembers = process<RegisterEvent>()({
  name: 'entering-members',
  version: 1,
  opens: {
    ImportConfirmed: ({ data }) => ({ key: data.import, due: data.entersAt }),
    MembersEntered: ({ data }) => (data.left === 0 ? undefined : { key: data.import }),
  },
  discharges: { MembersEntered: ({ data }) => data.import, ImportRejected: ({ data }) => data.import },
  run: ({ key }) => owes<EnterMembers>('EnterMembers', { import: key }),
});
