// A tour of the routes for figures over time.
import type { YardTour } from '../../tours/tour.ts';

export const dashboards: YardTour = {
  sight: {},
  async walk(town) {
    const { zara, reads } = town;
    await town.lot(await town.material(), 10);
    for (const read of ['/series?measure=takenIn&by=material', '/series?measure=turnout', '/dashboard', '/tonnage'])
      await reads(zara, read);
  },
};
