// A tour of the routes for CO₂e factors.
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const factors: YardTour = {
  sight: { Co2eFactorSet: MEMBERS, Co2eFactorRemoved: MEMBERS },
  async walk(town) {
    const { zara, mara, does, reads } = town;
    const factor = `/materials/${await town.material()}/carbon-factor`;
    for (const unit of ['KGM', 'LTR', 'H87'])
      await does(zara, `PUT ${factor}`, { unit, amount: '7.5', source: 'A made-up table' });
    await does(zara, `POST ${factor}/LTR/removal`);
    await reads(mara, '/carbon-factors');
  },
};
