// Decides which subjects an event is about.
import { CHARTER_STREAM } from '#community';
import { isUuid, type Recorded } from '#kernel';

/**
 * The key under which the record indexes a protocol. Protocols and materials have codes instead of ids, and the prefix
 * is needed because a protocol and a material may share a code.
 */
export const protocolSubjectKey = (code: string): string => `protocol:${code}`;
export const materialSubjectKey = (code: string): string => `material:${code}`;

export const parseSubjectCode = (thing: string, kind: 'protocol' | 'material'): string | undefined =>
  thing.startsWith(`${kind}:`) ? thing.slice(kind.length + 1) : undefined;

/** The subject of the events that set the charter's text and settings. */
export const CHARTER_SUBJECT = 'charter';

/** The key of a protocol's proposals and of what they did to it, without the acts to which it was applied. */
export const decisionsTag = (protocolKey: string): string => `decided ${protocolKey}`;

/** Matches a subject: an id, `charter`, `protocol:CODE` or `material:CODE`. */
export const SUBJECT_PATTERN = /^([0-9a-f-]{36}|charter|(protocol|material):[\w.-]{1,100})$/;

/**
 * Properties that can list every voter on the roll. They are skipped, so that the event is not indexed under each of
 * those people.
 */
const UNINDEXED_LISTS = new Set(['ballots', 'candidates']);

/**
 * The most subjects under which one event is indexed. A view can add only a limited number of rows per event, and an
 * imported register would exceed that.
 */
const MAX_SUBJECTS = 2_000;

/** The ids, protocols and materials that an event's data mentions. */
export function subjectsMentionedIn(data: unknown): ReadonlySet<string> {
  const things = new Set<string>();
  const collectSubjects = (name: string, value: unknown): void => {
    if (things.size === MAX_SUBJECTS || UNINDEXED_LISTS.has(name)) return;
    if (isUuid(value)) things.add(value);
    else if (typeof value === 'string' && name === 'protocol') things.add(protocolSubjectKey(value));
    else if (typeof value === 'string' && name === 'material') things.add(materialSubjectKey(value));
    else if (Array.isArray(value)) for (const one of value) collectSubjects(name, one);
    else if (typeof value === 'object' && value !== null)
      for (const [key, one] of Object.entries(value)) collectSubjects(key, one);
  };
  collectSubjects('', data);
  return things;
}

const CHARTER_CHANGES = new Set(['CommunityFounded', 'RulesChanged', 'CharterTextChanged', 'CommunityRenamed']);

/** The keys under which an event is found. `data` is what its readers may see of it. */
export function listSubjectTags({ type, stream }: Recorded, data: unknown): string[] {
  const mentioned = [...subjectsMentionedIn(data)];
  const isDecision = stream === CHARTER_STREAM || (typeof data === 'object' && data !== null && 'proposal' in data);
  const decided = isDecision ? mentioned.filter((subject) => parseSubjectCode(subject, 'protocol')) : [];
  return [...mentioned, ...decided.map(decisionsTag), ...(CHARTER_CHANGES.has(type) ? [CHARTER_SUBJECT] : [])];
}
