// Which parties a reader may know, and under which name. A buyer can be a neighbour, so parties are private by default.
import { readsCommunity, type Viewer } from '#kernel';
import {
  readVisiblePage,
  mapPage,
  mapRows,
  toPageOptions,
  type Page,
  type ReadAt,
  type RequestedPage,
  type Snapshot,
} from '#runtime';
import { publicityOf } from '../charter/publicity.ts';
import type { CommunityRow, CommunityTables } from './community.queries.ts';
import { communityView, SELF } from './community.view.ts';
import type { PartyKind } from './party.ts';

type PartyRow = CommunityRow<'party'>;

/** The community's tables for one reader. A party that they may not know is in no list, and has no name of its own. */
export type CommunitySeen = CommunityTables & { readonly seesParty: (id: string) => boolean };

/** Whether a party's present name is for this reader, who is no member. */
function createNameTest(viewer: Viewer, today: CommunityTables): (id: string) => boolean {
  const areNamesPublic = publicityOf(today.community.get(SELF)).names;
  const represented = viewer.parties.flatMap((id) => today.party.get(id)?.kind ?? []);
  // A carrier or a facility has to choose whom to hand our material to.
  const delivers = represented.some((kind) => kind !== 'external');
  // A suspended member is still on every roll, and must know whom a vote is about.
  const stillVotes = viewer.isInvolvedIn?.('') === true;
  const lastRepresented = viewer.person === undefined ? undefined : today.sentBy.get(viewer.person)?.party;
  return (id) => {
    const row = today.party.get(id);
    // A retired entry is a mistake or a double, so its name is like a former one. Nobody can correct it any more.
    if (!row || row.standing === 'retired') return false;
    if (delivers || stillVotes || id === lastRepresented || today.namedByRule.get(id)) return true;
    const isFacility = row.kind === 'facility';
    const isOnOurSide = isFacility || row.kind === 'carrier';
    return (areNamesPublic && !isFacility) || (represented.length > 0 && isOnOurSide);
  };
}

/**
 * Members, auditors and access keys read every party as it is stored, and a representative their own. Anybody else gets
 * only today's name, also in the past, and only if today's charter allows it.
 * @param today the present tables, if `tables` are of the past
 * @param standIn the name of a party that the reader may not know
 */
export function withPartiesSeenBy(
  viewer: Viewer,
  tables: CommunityTables,
  today = tables,
  standIn: (kind: PartyKind) => string = () => '',
): CommunitySeen {
  if (readsCommunity(viewer) || viewer.accessKey) return { ...tables, seesParty: () => true };
  const { party } = tables;
  let isNamed: (id: string) => boolean;
  const seesParty = (id: string): boolean =>
    viewer.parties.includes(id) || (isNamed ??= createNameTest(viewer, today))(id);
  function show(row: PartyRow): PartyRow {
    if (viewer.parties.includes(row.key)) return row;
    const name = seesParty(row.key) ? today.party.require(row.key).name : standIn(row.kind);
    return { ...row, name, formerNames: [] };
  }
  const seen = mapRows(party, (row) => (seesParty(row.key) ? show(row) : undefined));
  const { get, getAt, require } = mapRows(party, show);
  function readPage(asked: RequestedPage, read: (paging: ReturnType<typeof toPageOptions>) => Page<PartyRow>) {
    const audienceOf = ({ key }: PartyRow) => (seesParty(key) ? (['public'] as const) : []);
    const page = readVisiblePage(viewer, audienceOf, (later) => read(toPageOptions(asked, later)));
    return mapPage(page, show);
  }
  return {
    ...tables,
    seesParty,
    party: {
      ...seen,
      get,
      getAt,
      require,
      list: (asked = {}) => readPage(asked, (paging) => party.list({ ...asked, ...paging })),
      // The index has former names too, so a search must check its words against the rows that it gets.
      find: (asked) => readPage(asked, (paging) => party.find({ ...asked, ...paging })),
      count: (where) => [...seen.scan(where)].length,
    },
  };
}

/** Reads the community's view for one reader. */
export async function readCommunitySeenBy(
  views: { read(view: typeof communityView, at: ReadAt): Promise<Snapshot<typeof communityView.tables>> },
  viewer: Viewer,
  at: ReadAt,
): Promise<{ readonly position: number; readonly tables: CommunitySeen }> {
  const { position, tables } = await views.read(communityView, at);
  const { tables: today } = await views.read(communityView, { waitFor: position });
  return { position, tables: withPartiesSeenBy(viewer, tables, today) };
}
