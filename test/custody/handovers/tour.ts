// A tour of every route and event for handing over loads.
import { kg } from '../../support/town-builders.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const handovers: YardTour = {
  sight: {
    RequestAnswered: { ...MEMBERS, parties: ['party', 'holder'] },
    DifferenceExplained: { ...MEMBERS, parties: ['from', 'owner', 'to'] },
    ArrivalPhotosAdded: { ...MEMBERS, parties: ['from', 'owner', 'to'] },
  },
  async walk(town) {
    const { kim, rana, meridian, does, makes, reads } = town;
    const material = await town.material();
    const request = await makes(rana, 'POST /requests', {
      party: meridian,
      material,
      quantity: kg(40),
      purpose: 'Tiles',
    });
    const heap = await town.lot(material, 100);
    const transfer = await makes(kim, `POST /lots/${heap}/offers`, {
      to: meridian,
      passes: 'custody',
      quantity: kg(40),
      request,
    });
    const { lot } = await reads<{ lot: string }>(rana, `/transfers/${transfer}`);
    await does(rana, `POST /lots/${lot}/offers/${transfer}/acceptance`, {
      arrived: kg(35),
      refused: kg(5),
      reason: 'Wet',
    });
    const { hash } = (await town.zara.brings('A wet sack', 'image/jpeg')).body;
    await does(rana, `POST /lots/${lot}/offers/${transfer}/evidence`, { evidence: [hash] });
    await reads(kim, '/transfers/unexplained');
    await does(kim, `POST /lots/${lot}/offers/${transfer}/explanation`, { agrees: true, explanation: 'A sack tore.' });
    await reads(rana, `/requests/${request}`);
  },
};
