// Compares the visibility that src declares for an event with what the tours state.
import { PUBLIC } from '#community';
import { maySee, type Role, type Viewer } from '#kernel';
import { catalogue } from '#registry.ts';
import { SIGHT } from './index.ts';
import { audienceIn, KINDS, sees, type Kind, type SeenEvent } from './sight.ts';

const OUTSIDER: Viewer = { person: 'somebody', linked: true, member: false, roles: [], parties: ['another party'] };

function viewerOf(kind: Kind): Viewer {
  if (kind === 'public') return PUBLIC;
  if (kind === 'linked') return OUTSIDER;
  const roles = [...new Set(['member', kind])] as Role[];
  const parties = kind === 'keeper' ? ['the community'] : [];
  return { person: `some ${kind}`, linked: true, member: true, roles, parties };
}

/** Every text in an event's data, since any of them could be mistaken for an id. */
function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

/** Tries each kind of reader, and everybody whom the event could name. Returns where the two disagree. */
export function visibilityFaults(event: SeenEvent): string[] {
  const declared = catalogue.audienceOf(event);
  const readers: (readonly [name: string, Kind, Viewer])[] = [
    ...KINDS.map((kind) => [kind, kind, viewerOf(kind)] as const),
    ...[...new Set(textsIn(event.data))].flatMap((id) => [
      [`the person ${id}`, 'linked', { ...OUTSIDER, person: id }] as const,
      [`a representative of ${id}`, 'linked', { ...OUTSIDER, parties: ['another party', id] }] as const,
    ]),
  ];
  return readers.flatMap(([name, kind, viewer]) => {
    const stated = sees(SIGHT, { kinds: [kind], id: viewer.person ?? '(nobody)', parties: viewer.parties }, event);
    return [true, false].flatMap((decisionsArePublic) => {
      const isDue = stated && (decisionsArePublic || viewer.member || !audienceIn(SIGHT, event).isDecision);
      if (maySee({ ...viewer, decisionsArePublic }, declared) === isDue) return [];
      const when = `while decisions are ${decisionsArePublic ? 'public' : 'private'}`;
      return [`${event.type} is ${isDue ? 'hidden from' : 'shown to'} ${name} ${when}, but its tour says otherwise`];
    });
  });
}
