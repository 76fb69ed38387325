// A tour of the record's route. It has no events of its own.
import { expect } from '@jest/globals';
import type { Tour } from '../../tours/tour.ts';

export const record: Tour = {
  sight: {},
  async walk(yard) {
    const lot = await yard.lot(await yard.material('Slate'), 5);
    const body = await yard.reads(yard.kim, `/record?about=${lot}`);
    expect(body['rows']).toMatchObject([{ type: 'custody.lot-registered.v1', data: { lot } }]);
  },
};
