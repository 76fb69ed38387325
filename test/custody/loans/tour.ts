// A tour of lending a lot, changing its day and recording its return.
import { kg } from '../../support/town-builders.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const loans: YardTour = {
  sight: { LoanExtended: { ...MEMBERS, parties: ['owner', 'lender', 'borrower'] } },
  async walk(town) {
    const { kim, mara, place, does, makes, reads } = town;
    const lot = await town.lot(await town.material(), 100);
    const loan = { until: town.in({ days: 7 }).slice(0, 10) };
    const transfer = await makes(kim, `POST /lots/${lot}/offers`, { to: mara.id, passes: 'custody', loan });
    await does(mara, `POST /lots/${lot}/offers/${transfer}/acceptance`);
    await does(kim, `POST /loans/${lot}/extension`, { until: town.in({ days: 14 }).slice(0, 10) });
    await reads(mara, '/loans');
    await does(kim, `POST /loans/${lot}/return`, { quantity: kg(40), place });
    await does(kim, `POST /loans/${lot}/return`);
  },
};
