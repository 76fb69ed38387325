// A tour of every route and event for tracing and adding up.
import { kg } from '../../support/town-builders.ts';
import type { YardTour } from '../../tours/tour.ts';

export const ledger: YardTour = {
  sight: {},
  async walk(town) {
    const { kim, community } = town;
    const lot = await town.lot(await town.material(), 100);
    await town.does(kim, `POST /lots/${lot}/splits`, { parts: [kg(30)] });
    const paths = [`/lots/${lot}/trace`, '/ledger', '/movements', `/lots/${lot}/epcis`, `/parties/${community}/epcis`];
    paths.push('/movements?measure=takenIn&unit=KGM&from=2147-01-01&to=2147-12-31');
    for (const path of paths) await town.reads(kim, path);
  },
};
