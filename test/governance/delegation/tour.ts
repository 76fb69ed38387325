// A tour of delegating a vote.
import { expect } from '@jest/globals';
import { AUDITORS, MEMBERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const delegation: CastTour = {
  sight: {
    DelegationGiven: ({ named }) => ({ ...(named ? MEMBERS : AUDITORS), persons: ['person'] }),
    DelegationRevoked: ({ named }) => ({ ...(named ? MEMBERS : AUDITORS), persons: ['person'] }),
  },

  async walk(town) {
    const { zara, oren, iva, mira, merle, does, makes, refuses, refusesEach, readsAll } = town;
    await refuses('DelegationOff', iva, 'PUT /delegations/all', { to: oren.id });
    await town.approves({ kind: 'change-rules', rules: { delegation: { allowed: true, topics: ['trade'] } } });
    await does(iva, 'PUT /delegations/all', { to: oren.id, named: true });
    await does(iva, 'PUT /delegations/topic.trade', { to: zara.id });
    await refuses('SameDelegation', iva, 'PUT /delegations/topic.trade', { to: zara.id });
    await refuses('NoSuchTopic', iva, 'PUT /delegations/topic.art', { to: oren.id });
    await refusesEach(iva, 'PUT /delegations/all', { OwnDelegate: { to: iva.id }, DelegateNoMember: { to: merle.id } });
    await does(iva, 'DELETE /delegations/topic.trade');
    await refuses('NoDelegation', iva, 'DELETE /delegations/topic.trade');
    await readsAll(iva, '/delegations', '/delegations/named', '/delegates', '/delegates?scope=all');
    await refuses('MembersOnly', merle, 'GET /delegations/named');

    const session = await makes(zara, 'POST /sessions', {
      title: 'Autumn',
      place: 'The shed',
      beginsAt: town.in({ hours: 73 }),
    });
    await does(iva, `PUT /sessions/${session}/proxy`, { to: zara.id });
    await does(iva, `DELETE /delegations/session.${session}`);
    await does(zara, `POST /sessions/${session}/cancellation`, { reason: 'Rain.' });

    const draft = { title: 'Trade', prose: 'As told.', measure: { kind: 'resolution' }, topic: 'trade' };
    const proposal = await makes(mira, 'POST /proposals', draft);
    const path = `/proposals/${proposal}`;
    await does(mira, `POST ${path}/submission`);
    for (const step of ['admission', 'freeze']) await does(zara, `POST ${path}/${step}`);
    await town.expectState(proposal, 'voting');
    await town.votes(
      proposal,
      'yes',
      town.voters.filter((voter) => voter !== iva),
    );
    await readsAll(iva, path, `${path}/delegation`, `${path}/outlook`);
    await refuses('NotCertified', iva, `GET ${path}/delegates`);
    await town.passes({ days: 2 });
    expect(await town.reads(town.anybody, path)).toMatchObject({ state: 'enacted', certificate: { yes: 6 } });
    await readsAll(iva, `${path}/recount`, `${path}/delegates`);
    await does(iva, 'DELETE /delegations/all');
    await town.approves({ kind: 'change-rules', rules: { delegation: { allowed: false, topics: [] } } });
  },
};
