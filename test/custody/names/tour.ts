// A tour of the routes that correct names and sources.
import type { Tour } from '../../tours/tour.ts';

export const names: Tour = {
  sight: { PlaceRenamed: ['party'], SourceCorrected: ['owner', 'custodian'] },
  async walk(yard) {
    const { kim, community, does, makes } = yard;
    const material = await yard.material('Tine');
    await does(kim, `PUT /materials/${material}/name`, { name: 'Tin' });
    const place = await makes(kim, 'POST /places', { name: 'Shde', party: community });
    await does(kim, `PUT /places/${place}/name`, { name: 'Shed' });
    await does(kim, `PUT /lots/${await yard.lot(material, 5)}/source`, { provenance: 'The quay' });
  },
};
