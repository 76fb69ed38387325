// A tour of every route and event for correcting entries.
import { kg } from '../../support/town-builders.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const corrections: YardTour = {
  sight: {
    CorrectionProposed: { ...MEMBERS, parties: ['custodian'] },
    CorrectionMade: { ...MEMBERS, parties: ['custodian', 'told'] },
    CorrectionDropped: { ...MEMBERS, parties: ['custodian'] },
    CorrectionAcknowledged: { ...MEMBERS, parties: ['party'] },
    YieldsRevised: MEMBERS,
  },
  async walk(town) {
    const { kim, lee, mara, does, makes, reads } = town;
    const lot = await town.lot(await town.material(), 12_500, { owner: mara.id });
    const dropped = await makes(kim, `POST /lots/${lot}/corrections`, { reason: 'Entered twice' });
    await does(lee, `POST /corrections/${dropped}/refusal`);
    const made = await makes(kim, `POST /lots/${lot}/corrections`, { quantity: kg(12.5) });
    await does(lee, `POST /corrections/${made}/confirmation`);
    await does(mara, `POST /corrections/${made}/acknowledgement`);
    await does(kim, `POST /lots/${await town.lot(await town.material(), 21)}/corrections`, { quantity: kg(12) });
    for (const path of ['/corrections', `/corrections/${made}`, `/lots/${lot}/entries`]) await reads(kim, path);
  },
};
