// Closes a poll when its time is up.
import { commandToRun, process } from '#runtime';
import type { ExpirePoll } from './poll.commands.ts';
import type { PollEvent } from './poll.events.ts';

export const pollExpiryProcess = process<PollEvent>()({
  name: 'poll-expiry',
  version: 1,
  opens: { PollOpened: ({ data }) => ({ key: data.poll, due: data.closesAt }) },
  discharges: { PollEnded: ({ data }) => data.poll },
  run: ({ key }) => commandToRun<ExpirePoll>('ExpirePoll', { poll: key }),
});
