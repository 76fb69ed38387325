// The subjects that have a history in the record: their names, their pages, and searching for them by name.
import { findLotUnchecked, findEmptyLotByNumber, searchLots } from '#custody';
import { defenceLogView, findRefusedRequest } from '#defence/defence-log';
import { listProposals, listProtocolVersions, mandatesView, textsView } from '#governance';
import { isUuid, readsCommunity } from '#kernel';
import { isolate } from '#messages';
import { CHARTER_SUBJECT, materialSubjectKey, protocolSubjectKey, parseSubjectCode } from '#history/record';
import { findPeople, filterByName, type Named } from '#web/kit/members.ts';
import { formatLotName, describeMaterialAmount } from '#web/pages/custody/lots/naming.ts';
import type { Visit } from '#web/visit.ts';
import { RecordNames } from './record-names.ts';
import { loadThings, type Thing } from './things.ts';

export interface Subject extends Thing {
  /** Set if the subject can be compared between two days. */
  readonly kind?: 'proposal' | 'protocol' | 'lot' | 'charter';
}

async function findProtocolSubject(visit: Visit, things: RecordNames, code: string): Promise<Subject | undefined> {
  const [first] = listProtocolVersions(await visit.read(textsView), code, { limit: 1 }).rows;
  const name = things.protocolLink(code)?.text;
  return first && name !== undefined
    ? { name, path: `/protocols/${code}`, since: first.from, kind: 'protocol' }
    : undefined;
}

async function findOtherSubject(visit: Visit, id: string): Promise<Subject | undefined> {
  if (findRefusedRequest(await visit.read(defenceLogView), visit.viewer, id))
    return { name: visit.words.record.refusal, path: `/refused-requests/${id}` };
  return Object.values(await loadThings(visit))
    .map((find) => find(id))
    .find(Boolean);
}

/** Returns undefined if the id is not a known subject, or the reader may not see it. */
export async function findRecordSubject(visit: Visit, about: string): Promise<Subject | undefined> {
  if (about === CHARTER_SUBJECT)
    return visit.community && { name: visit.words.record.charter, path: '/charter', kind: 'charter' };
  const things = await RecordNames.of(visit);
  const protocol = parseSubjectCode(about, 'protocol');
  if (protocol !== undefined) return findProtocolSubject(visit, things, protocol);
  if (!isUuid(about)) {
    const material = things.custody.material.get(parseSubjectCode(about, 'material') ?? '');
    return material && { name: material.name };
  }
  const proposal = things.proposalLink(about);
  if (proposal) return { name: proposal.text, path: `/proposals/${about}`, kind: 'proposal' };
  if (findLotUnchecked(things.custody, about))
    return { name: formatLotName(visit, about), ...(things.lotRow(about) && { path: `/lots/${about}`, kind: 'lot' }) };
  const transfer = things.transferRow(about);
  if (transfer)
    return {
      name: visit.words.record.handover({ lot: formatLotName(visit, transfer.lot) }),
      path: `/transfers/${about}`,
    };
  const name = visit.nameOf(about);
  return name === undefined ? findOtherSubject(visit, about) : { name };
}

/** The maximum number of search results of each kind. */
const MAX_FOUND = 8;

export const searchPeople = (visit: Visit, search: string): Promise<Named[]> =>
  findPeople(visit, search, undefined, MAX_FOUND * 3);

/** Searches the subjects that the reader may see. Each result has its kind appended to its name. */
export async function searchSubjects(visit: Visit, search: string): Promise<Named[]> {
  const { viewer, people, words } = visit;
  const things = await RecordNames.of(visit);
  const { governance, custody } = things;
  const asked = { search, limit: MAX_FOUND };
  const filterBySearch = (all: readonly Named[]): Named[] => filterByName(all, search).slice(0, MAX_FOUND);
  const lots = [...searchLots(custody, viewer, asked).rows, findEmptyLotByNumber(custody, viewer, search) ?? []].flat();
  const protocols = [...(await visit.read(textsView)).protocolTexts.scan()];
  const parties = [...people.party.scan()].filter(({ key }) => readsCommunity(viewer) || viewer.parties.includes(key));
  const places = readsCommunity(viewer)
    ? custody.place.find({ text: search, limit: MAX_FOUND }).rows
    : [viewer.person ?? '', ...viewer.parties].flatMap((party) => [...custody.place.scan({ party })]);
  // The index also matches a barrier's reasons, which the filter leaves out again.
  const barriers = filterBySearch(
    (await visit.read(mandatesView)).barrier
      .find({ text: search })
      .rows.map(({ key, title }) => ({ id: key, name: title })),
  );
  const found: Readonly<Record<keyof typeof words.record.kinds, readonly Named[]>> = {
    // A barrier has the id of the proposal that raised it, so the two share one history.
    proposal: listProposals(governance, viewer, asked)
      .rows.filter(({ key }) => !barriers.some(({ id }) => id === key))
      .map(({ key, title }) => ({ id: key, name: title })),
    protocol: filterBySearch(
      protocols.map(({ key }) => ({ id: protocolSubjectKey(key), name: visit.protocolTitle(key) ?? key })),
    ),
    material: filterBySearch(
      [...custody.material.scan()].map(({ key, name }) => ({ id: materialSubjectKey(key), name })),
    ),
    place: filterBySearch(places.map(({ key, name }) => ({ id: key, name }))),
    barrier: barriers,
    party: filterBySearch(parties.map(({ key, name }) => ({ id: key, name }))),
    person: await findPeople(visit, search, undefined, MAX_FOUND),
    lot: lots.map((row) => ({
      id: row.key,
      name: `${formatLotName(visit, row.key)}, ${describeMaterialAmount(visit, custody, row)}`,
    })),
  };
  return Object.entries(found).flatMap(([kind, some]) =>
    some.map(({ id, name }) => ({ id, name: `${isolate(name)} (${words.record.kinds[kind as keyof typeof found]})` })),
  );
}
