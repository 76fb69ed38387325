// A tour of the routes for the community's key, checkpoints and proofs.
import type { YardTour } from '../../tours/tour.ts';

export const proofs: YardTour = {
  sight: {},
  async walk({ kim, mara, does, reads }) {
    const { body } = await does(kim, 'POST /materials', {
      material: 'pewter',
      name: 'Pewter',
      productClass: 'reclaimed',
    });
    const position = body['position'] as number;
    await reads(mara, '/record/key');
    await reads(mara, '/record/checkpoint');
    await reads(mara, `/record/consistency?from=1&to=${position}`);
    await reads(mara, `/record/proofs/${position}`);
  },
};
