import type { Registered } from '#runtime';
import { tableVoteEvents } from '../proposal-state/table-vote.ts';
export const councilTableRegistry: Registered = { events: [tableVoteEvents] };
