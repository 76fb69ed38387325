// The recovery link that a steward gives to a member who has lost every device. Only that steward can see it again.
import type { LogReader } from '#event-log';
import { deriveInvitationCode } from './invitation.ts';
import { personStream, type PersonId } from '../directory/person.ts';
import { relinkingEvents, type RelinkingEvent } from '../directory/relinking.events.ts';

type Moved = Extract<RelinkingEvent, { type: 'RelinkingMoved' }>['data'];

/**
 * Builds the path of the recovery link. Returns undefined unless this steward started the person's latest relinking.
 * The code follows the #, so the browser never sends it to the server.
 */
export function recoveryLinkPath(
  log: Pick<LogReader, 'readStream'>,
  key: Uint8Array,
  person: PersonId,
  steward: PersonId,
): string | undefined {
  const last = log
    .readStream(personStream(person))
    .findLast((entry) => !entry.void && entry.type === relinkingEvents.RelinkingMoved.wire)?.data as Moved | undefined;
  return last?.by === steward ? `/return/${person}#${deriveInvitationCode(key, last.relinking)}` : undefined;
}
