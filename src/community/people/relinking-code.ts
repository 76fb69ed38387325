// The way back that a steward gives to who has lost every device: an address with a code, which is told again to that steward alone.
import type { LogReader } from '#event-log';
import { invitationCode } from './invitation.ts';
import { personStream, type PersonId } from './person.ts';
import { relinkingEvents, type RelinkingEvent } from './relinking.events.ts';

type Moved = Extract<RelinkingEvent, { type: 'RelinkingMoved' }>['data'];

/** Address by which somebody says that they are the person; undefined for who has not moved the last relinking. What follows # never leaves the browser. */
export function returnPath(
  log: Pick<LogReader, 'readStream'>,
  key: Uint8Array,
  person: PersonId,
  steward: PersonId,
): string | undefined {
  const last = log
    .readStream(personStream(person))
    .findLast((entry) => !entry.void && entry.type === relinkingEvents.RelinkingMoved.wire)?.data as Moved | undefined;
  return last?.by === steward ? `/return/${person}#${invitationCode(key, last.relinking)}` : undefined;
}
