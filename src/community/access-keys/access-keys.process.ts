// Ends a former member's key when its time is up.
import { commandToRun, process } from '#runtime';
import type { EndAccessKey } from './access-key.commands.ts';
import type { HeldKeyEvent } from './access-key.ts';

export const endAccessKeysProcess = process<HeldKeyEvent>()({
  name: 'access-keys-ending',
  version: 1,
  opens: { AccessKeyEndScheduled: ({ data }) => ({ key: data.accessKey, due: data.endsAt }) },
  discharges: {
    AccessKeyTakenOver: ({ data }) => data.accessKey,
    AccessKeyRevoked: ({ data }) => data.accessKey,
  },
  run: ({ key }) => commandToRun<EndAccessKey>('EndAccessKey', { accessKey: key }),
});
