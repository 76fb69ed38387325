// What a query's filters name, and whether the reader can know of it. What is hidden counts as unknown.
import { communityView, readCommunity } from '#community';
import { listLots, materialCustodyView, maySeePlace } from '#custody';
import { courseKey, listProposals, protocolStatusView } from '#governance';
import { defineRejections, isUuid, maySee, type Viewer } from '#kernel';
import type { ReadView } from '#runtime';

export const filterRejections = defineRejections({
  UnknownFilter: [
    404,
    'a filter names something that does not exist, or that you may not see',
    'Check its spelling. Use its code or id, not its name.',
  ],
});

/** A `party` may also be a person or the community, and a `protocol` a barrier. A `subject` is any of those. */
type Kind = 'material' | 'protocol' | 'party' | 'place' | 'subject';

export interface NamedThing {
  readonly filter: string;
  readonly kind: Kind;
  readonly key: string;
}

const NAMED_AFTER_KIND = ['material', 'protocol', 'place'] as const;
const PARTY_FILTERS = ['party', 'owner', 'custodian', 'holder', 'buyer', 'facility', 'proposer', 'reader'];
/** These can also hold a name to search for, or a way to group. */
const FILTERS_IF_ID = ['person', 'member', 'by'];

function listNamedBy(filter: string, value: string, path: string): [Kind, string][] {
  const ownKind = NAMED_AFTER_KIND.find((one) => one === filter);
  if (ownKind) return [[ownKind, value]];
  if (filter === 'materials') return value.split(',').map((code) => ['material', code]);
  // Elsewhere these are days, or what a form begins with.
  if (filter === 'from' || filter === 'to') return path.startsWith('/transfers') ? [['party', value]] : [];
  if (PARTY_FILTERS.includes(filter) || (FILTERS_IF_ID.includes(filter) && isUuid(value))) return [['party', value]];
  if (filter !== 'about') return [];
  const [kind, code = ''] = value.split(':');
  if (kind === 'material' || kind === 'protocol') return [[kind, code]];
  return path === '/breaches' ? [['subject', value]] : [];
}

export const CHECKED_FILTERS = [...NAMED_AFTER_KIND, ...PARTY_FILTERS, ...FILTERS_IF_ID, 'about'];

/** An empty filter is one that a form left open. */
export const listNamedThings = (query: Readonly<Record<string, unknown>>, path: string): NamedThing[] =>
  Object.entries(query).flatMap(([filter, values]) =>
    [values]
      .flat()
      .flatMap((value) => (typeof value === 'string' && value !== '' ? listNamedBy(filter, value, path) : []))
      .map(([kind, key]) => ({ filter, kind, key })),
  );

const hasProposal = async (read: ReadView, viewer: Viewer, about: { protocol: string } | { proposer: string }) =>
  listProposals(await read(protocolStatusView), viewer, { ...about, limit: 1 }).rows.length > 0;

async function isKnownRule(rule: string, read: ReadView, viewer: Viewer): Promise<boolean> {
  const { course } = await read(protocolStatusView);
  const wasEnacted = (['protocol', 'barrier'] as const).some((kind) => course.get(courseKey({ kind, rule })));
  return wasEnacted || hasProposal(read, viewer, { protocol: rule });
}

/** A party's id tells nothing. People are known to members, to themselves, and to all who see a proposal or lot of theirs. */
async function isKnownParty(id: string, read: ReadView, viewer: Viewer): Promise<boolean> {
  const people = await read(communityView);
  if (people.party.get(id) || readCommunity(people)?.community === id) return true;
  if (!people.person.get(id)) return false;
  if (maySee(viewer, ['community', { person: id }]) || (await hasProposal(read, viewer, { proposer: id }))) return true;
  const custody = await read(materialCustodyView);
  return [{ custodian: id }, { owner: id }].some((one) => listLots(custody, viewer, { ...one, limit: 1 }).rows[0]);
}

export async function isKnown({ kind, key }: NamedThing, read: ReadView, viewer: Viewer): Promise<boolean> {
  if (kind === 'protocol') return isKnownRule(key, read, viewer);
  if (kind === 'party') return isKnownParty(key, read, viewer);
  if (kind === 'subject') return (await isKnownRule(key, read, viewer)) || isKnownParty(key, read, viewer);
  const custody = await read(materialCustodyView);
  if (kind === 'material') return custody.material.get(key) !== undefined;
  const place = custody.place.get(key);
  return place !== undefined && maySeePlace(viewer, place);
}
