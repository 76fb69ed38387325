// A tour of every route and event for tracing and adding up.
import { kg } from '../../support/yard.ts';
import type { Tour } from '../../tours/tour.ts';

export const ledger: Tour = {
  sight: {},
  async walk(yard) {
    const { kim, community } = yard;
    const lot = await yard.lot(await yard.material(), 100);
    await yard.does(kim, `POST /lots/${lot}/splits`, { parts: [kg(30)] });
    const paths = [`/lots/${lot}/trace`, '/ledger', '/movements', `/lots/${lot}/epcis`, `/parties/${community}/epcis`];
    for (const path of paths) await yard.reads(kim, path);
  },
};
