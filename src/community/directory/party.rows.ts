// Projects party events into the community's view.
import { instantOf } from '#kernel';
import type { Projection, RowsOf } from '#runtime';
import { formerNamesAfter } from './renaming.ts';
import type { communityTables } from './community.rows.ts';
import { addFormerAffiliate, type PartyEvent } from './party.ts';

type Rows = RowsOf<typeof communityTables>;

export const representativeKey = (party: string, person: string): string => `${party}.${person}`;

function dropProposedName({ proposedName }: Rows, party: string): void {
  if (proposedName.current(party)) proposedName.close(party);
}

export function markNamedByRule({ party, namedByRule }: Rows, ids: readonly string[]): void {
  for (const id of ids) if (party.current(id) && !namedByRule.current(id)) namedByRule.open(id, {});
}

function retireParty(rows: Rows, party: string, joinedTo: string | null): void {
  rows.party.change(party, { standing: 'retired', joinedTo });
  dropProposedName(rows, party);
  if (rows.proposedJoin.current(party)) rows.proposedJoin.close(party);
}

export const partyProjection: Projection<PartyEvent, typeof communityTables> = {
  PartyRegistered: ({ data: { party, kind, name }, time }, rows) =>
    rows.party.open(party, {
      kind,
      name,
      registeredAt: instantOf(time),
      standing: 'registered',
      affiliates: [],
      formerly: [],
      formerNames: [],
      expelledBy: null,
      joinedTo: null,
    }),
  PartyRenamed({ data: { party, name } }, rows) {
    const { name: before, formerNames } = rows.party.require(party);
    rows.party.change(party, { name, formerNames: formerNamesAfter(formerNames, before, name) });
    dropProposedName(rows, party);
  },
  PartyNameProposed({ data: { party, name, by } }, rows) {
    rows.proposedName.put(party, { name, by });
  },
  PartyNameKept: ({ data }, rows) => dropProposedName(rows, data.party),
  PartyRetired: ({ data }, rows) => retireParty(rows, data.party, null),
  PartyJoinProposed: ({ data: { party, into, by } }, rows) => rows.proposedJoin.put(party, { into, by }),
  PartyKeptApart: ({ data }, rows) => rows.proposedJoin.close(data.party),
  PartyJoined: ({ data }, rows) => retireParty(rows, data.party, data.into),
  PartyAllied: ({ data }, rows) => rows.party.change(data.party, { standing: 'allied' }),
  PartyExpelled: ({ data }, rows) => rows.party.change(data.party, { standing: 'expelled', expelledBy: data.proposal }),
  AffiliateDeclared: ({ data: { party, affiliate } }, rows) =>
    rows.party.change(party, { affiliates: [...rows.party.require(party).affiliates, affiliate] }),
  AffiliateStruckOff(event, rows) {
    const { party, affiliate } = event.data;
    const { affiliates, formerly } = rows.party.require(party);
    rows.party.change(party, {
      affiliates: affiliates.filter((one) => one !== affiliate),
      formerly: addFormerAffiliate(formerly, event),
    });
  },
  RepresentativeAppointed({ data: { party, person, scope, until } }, rows) {
    rows.representative.put(representativeKey(party, person), { party, person, scope, until });
    if (rows.party.current(party)?.kind !== 'facility') rows.sentBy.put(person, { party });
  },
  RepresentativeRemoved: ({ data: { party, person } }, rows) =>
    rows.representative.close(representativeKey(party, person)),
};
