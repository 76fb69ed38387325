import type { Registered } from '#runtime';
import { ballotEvents } from './ballot.events.ts';
import { reminderEvents } from './reminder.ts';
import { rollTreeInquiry } from './roll-entry.ts';
import { rollSealInquiry } from './roll-seal.ts';
import { entryEvents } from './paper-mark.ts';

export const votingRegistry: Registered = {
  events: [ballotEvents, entryEvents, reminderEvents],
  inquiries: [rollSealInquiry, rollTreeInquiry],
};
