// A tour of outside parties: their representatives, affiliates, names and standing.
import { randomUUID } from 'node:crypto';
import { DECISION_READERS, MEMBERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

const MEMBERS_AND_PARTY = { ...MEMBERS, parties: ['party'] };

export const parties: CastTour = {
  sight: {
    PartyRegistered: MEMBERS_AND_PARTY,
    PartyAllied: DECISION_READERS,
    PartyExpelled: DECISION_READERS,
    PartyRenamed: MEMBERS_AND_PARTY,
    PartyRetired: MEMBERS,
    PartyNameProposed: MEMBERS,
    PartyNameKept: MEMBERS,
    PartyJoinProposed: MEMBERS,
    PartyKeptApart: MEMBERS,
    PartyJoined: MEMBERS,
    TakingsCarriedOver: MEMBERS,
    AffiliateDeclared: MEMBERS_AND_PARTY,
    AffiliateStruckOff: MEMBERS_AND_PARTY,
    RepresentativeAppointed: { ...MEMBERS_AND_PARTY, persons: ['person'] },
    RepresentativeRemoved: { ...MEMBERS_AND_PARTY, persons: ['person'] },
  },

  async walk(town) {
    const { zara, oren, mira, anybody, does, refuses, refusesEach, readsAll, approves } = town;
    const party = await town.party('external', 'Chipworks');
    const path = `/parties/${party}`;
    const vern = await town.representative(party, 'Vern');
    await refuses('InvalidTerm', zara, `POST ${path}/invitations`, { scope: ['requests'], until: town.in({}) });
    await readsAll(zara, '/parties?kind=external', path);
    await readsAll(vern, '/members');
    await does(zara, `DELETE ${path}/representatives/${vern.id}`);
    await refuses('NotRepresented', zara, `DELETE ${path}/representatives/${vern.id}`);

    const affiliate = await town.party('external', 'Chipyard');
    await refuses('StewardRequired', mira, `POST ${path}/affiliates`, { affiliate });
    await refusesEach(zara, `POST ${path}/affiliates`, {
      OwnAffiliate: { affiliate: party },
      PartyNotRegistered: { affiliate: randomUUID() },
    });
    await does(zara, `POST ${path}/affiliates`, { affiliate });
    await refuses('AffiliatedAlready', zara, `POST ${path}/affiliates`, { affiliate });
    await does(zara, `DELETE ${path}/affiliates/${affiliate}`);
    await refuses('NotAffiliated', zara, `DELETE ${path}/affiliates/${affiliate}`);

    await does(zara, `PUT ${path}/name`, { name: 'Chipworks Ltd' });
    await refuses('NameUnchanged', zara, `PUT ${path}/name`, { name: 'Chipworks Ltd' });
    // Aurelia's representative is watched.
    for (const name of ['Aurelia Ltd', 'aurelia']) await does(zara, `PUT /parties/${town.aurelia}/name`, { name });
    await does(zara, `POST /parties/${town.aurelia}/affiliates`, { affiliate });
    await does(zara, `DELETE /parties/${town.aurelia}/affiliates/${affiliate}`);
    const mistaken = await town.party('external', 'Chipwroks');
    await does(zara, `POST /parties/${mistaken}/retirement`);
    await refuses('PartyRetired', zara, `POST /parties/${mistaken}/retirement`);

    await town.addsMaterial('chips');
    const clauses = [{ kind: 'untouchable', id: 'chips', materials: ['chips'], parties: [party] }];
    await approves(
      { kind: 'register-party', partyKind: 'carrier', name: 'barges' },
      { kind: 'ally-party', party: await town.party('carrier', 'ferries') },
      { kind: 'expel-party', party: affiliate },
      { kind: 'adopt-protocol', protocol: 'no-chips', clauses },
    );
    await readsAll(anybody, '/parties', path);
    // A protocol names the party, so a new name waits for a second steward, who prefers the old one.
    await does(zara, `PUT ${path}/name`, { name: 'Something else' });
    await does(oren, `PUT ${path}/name`, { name: 'Chipworks Ltd' });

    const double = await town.party('external', 'Chip Works');
    const joining = `POST /parties/${double}/joining`;
    await refuses('StewardRequired', mira, joining, { into: party });
    await refusesEach(zara, joining, { NotJoinable: { into: mistaken }, PartyNotRegistered: { into: randomUUID() } });
    await refuses('PartyNamedByVote', zara, `POST ${path}/joining`, { into: double });
    await refuses('NoJoinProposed', zara, `${joining}/end`);
    await does(zara, joining, { into: affiliate });
    await does(oren, `${joining}/end`);
    await does(zara, joining, { into: party });
    await readsAll(oren, `/parties/${double}`);
    await refuses('AnotherSteward', zara, joining, { into: party });
    await does(oren, joining, { into: party });
  },
};
