// A tour of every route and event for packing lots.
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const containers: YardTour = {
  sight: {
    ContainerRegistered: { ...MEMBERS, parties: ['custodian'] },
    ContainerMoved: { ...MEMBERS, parties: ['custodian'] },
    ContainerOffered: { ...MEMBERS, parties: ['from', 'to'] },
    ContainerAccepted: { ...MEMBERS, parties: ['from', 'to'] },
    LotPacked: { ...MEMBERS, parties: ['owner', 'custodian'] },
  },
  async walk({ kim, mara, community, material, lot, makes, does, reads }) {
    const glass = await material();
    const place = (name: string) => makes(kim, 'POST /places', { name, party: community });
    const lots = [await lot(glass, 20)];
    const path = `/containers/${await makes(kim, 'POST /containers', { name: 'Pallet', place: await place('Packing hall'), lots })}`;
    await does(kim, `POST ${path}/unpackings`, { lots });
    await does(kim, `POST ${path}/packings`, { lots });
    await does(kim, `POST ${path}/moves`, { place: await place('Loading bay') });
    for (const [who, answer] of [
      [kim, 'withdrawal'],
      [mara, 'refusal'],
      [mara, 'acceptance'],
    ] as const) {
      const offer = await makes(kim, `POST ${path}/offers`, { to: mara.id, passes: 'custody' });
      await does(who, `POST ${path}/offers/${offer}/${answer}`);
    }
    const to = await makes(kim, 'POST /parties', { kind: 'external', name: 'Haulier' });
    await does(
      kim,
      `POST ${path}/offers/${await makes(mara, `POST ${path}/offers`, { to, passes: 'custody' })}/collection`,
    );
    await reads(kim, '/containers');
    await reads(kim, path);
  },
};
