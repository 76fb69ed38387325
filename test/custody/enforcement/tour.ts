// A tour of a protocol's preview, of what its enactment stops, and of the attempts that it refuses.
import { randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import { MEMBERS } from '../../tours/sight.ts';
import type { CastTour, WatchedTown } from '../../tours/tour.ts';

export const enforcement: CastTour = {
  sight: {
    RequestLapsed: { ...MEMBERS, parties: ['party', 'holder'] },
    Grandfathered: MEMBERS,
    SiphonAttempted: { ...MEMBERS, parties: ['party'] },
    OfferDenied: MEMBERS,
  },

  async walk(town) {
    const { zara, kaito, goro, merle, community, works, meridian, lot, does, makes, reads, refuses, readsAll } = town;
    await town.addsMaterial('silk');
    const [party, una] = await outsideParty(town);
    const offered = await lot('silk', community);
    const transfer = await town.offer(kaito, offered, party);
    await makes(merle, 'POST /requests', { party: meridian, lot: await lot('silk', works), purpose: 'Samples' });

    const quotas = [{ party, quantity: { amount: '1', unit: 'GRM' }, window: { hours: 1 } }];
    const clauses = [
      { kind: 'untouchable', id: 'silk', materials: ['silk'], parties: 'all-external', exceptions: [], quotas },
      { kind: 'reporting', id: 'yearly', materials: ['silk'], report: 'what there is', every: { days: 300 } },
    ];
    const proposal = await town.frozen('Silk stays', { kind: 'adopt-protocol', protocol: 'silk-stays', clauses });
    await previewing(town, proposal);
    await town.votes(proposal);
    await town.passes({ days: 2 });
    expect(await reads(zara, `/transfers/${transfer}`)).toMatchObject({ state: 'lapsed' });
    await readsAll(
      zara,
      '/grandfathered-holdings',
      `/grandfathered-holdings?protocol=silk-stays&party=${party}&limit=1`,
    );
    await readsAll(una, '/grandfathered-holdings');

    const request = { party, lot: offered, purpose: 'All of it' };
    await refuses('DeniedByProtocol', una, 'POST /requests', request);
    await refuses('DeniedByProtocol', una, `POST /lots/${offered}/offers/${transfer}/acceptance`, {});
    await refuses('DeniedByProtocol', kaito, `POST /lots/${await lot('silk', community)}/offers`, {
      to: party,
      passes: 'custody',
    });
    await refuses('DeniedByProtocol', merle, 'POST /requests', { ...request, party: meridian });

    // A barrier still refuses while the clause is suspended.
    const scope = { materials: ['silk'], parties: [party] };
    await town.approves({ kind: 'raise-barrier', scope, reasons: 'They keep trying.', until: town.in({ days: 4 }) });
    await does(goro, 'POST /protocols/silk-stays/clauses/silk/suspension', { ground: 'endangers-people' });
    await refuses('DeniedByProtocol', una, 'POST /requests', request);

    const { rows } = await reads<{ rows: [{ since: number; key: string }] }>(zara, `/refused-requests?party=${party}`);
    expect(rows).toHaveLength(3);
    await readsAll(una, '/siphon-attempts', `/refusals/${rows[0].since}`, `/refused-requests/${rows[0].key}`);
    expect((await reads(zara, '/denied-offers'))['rows']).toHaveLength(1);
  },
};

async function outsideParty(town: WatchedTown) {
  const party = await town.party('external', 'Mall');
  return [party, await town.representative(party, 'Una')] as const;
}

async function previewing(town: WatchedTown, proposal: string): Promise<void> {
  const { oren, merle, reads, refuses } = town;
  const path = `/proposals/${proposal}/preview`;
  expect(await reads(oren, `${path}?days=7`)).toMatchObject({
    protocol: 'silk-stays',
    refused: { intake: 0, offer: expect.any(Number) },
    clauses: [{ clause: 'silk' }, { clause: 'yearly' }],
  });
  await reads(oren, path);
  await refuses('MembersOnly', merle, `GET ${path}`);
  await refuses('MalformedRequest', oren, `GET ${path}?days=367`);
  await refuses('NothingToPreview', oren, `GET /proposals/${await town.frozen('Only words')}/preview?option=none`);
  await refuses('NotFound', oren, `GET /proposals/${randomUUID()}/preview`);
}
