// A tour of the routes that correct names and sources.
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const names: YardTour = {
  sight: {
    PlaceRenamed: { ...MEMBERS, parties: ['party'] },
    SourceCorrected: { ...MEMBERS, parties: ['owner', 'custodian'] },
  },
  async walk(town) {
    const { kim, community, does, makes } = town;
    const material = await town.material('Tine');
    await does(kim, `PUT /materials/${material}/name`, { name: 'Tin' });
    const place = await makes(kim, 'POST /places', { name: 'Shde', party: community });
    await does(kim, `PUT /places/${place}/name`, { name: 'Shed' });
    await does(kim, `PUT /lots/${await town.lot(material, 5)}/source`, { provenance: 'The quay' });
  },
};
