// Tells somebody from outside that their appointment or their term as auditor is over.
import type { Visit } from './visit.ts';

/** Undefined for members, for auditors, and for whoever has lost nothing. */
export function describeEndedAccess(visit: Visit): string | undefined {
  const { viewer, people, words, isPast } = visit;
  const { person = '', parties, roles, member } = viewer;
  const party = people.sentBy.get(person)?.party;
  if (party === undefined || member || roles.includes('auditor') || isPast) return undefined;
  if (people.term.count({ person, role: 'auditor' }) > 0) return words.refused.accessEnded.auditor;
  return parties.length > 0 ? undefined : words.refused.accessEnded.party({ party: visit.name(party) });
}
