// A tour of the routes for the record and for case files. They have no events of their own.
import { expect } from '@jest/globals';
import type { YardTour } from '../../tours/tour.ts';

export const record: YardTour = {
  sight: {},
  async walk(town) {
    const lot = await town.lot(await town.material('Slate'), 5);
    const body = await town.reads(town.kim, `/record?about=${lot}`);
    expect(body['rows']).toMatchObject([{ type: 'custody.lot-registered.v1', data: { lot } }]);
    await town.does(town.kim, `GET /case-files/lot/${lot}`);
  },
};
