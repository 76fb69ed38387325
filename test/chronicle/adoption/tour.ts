// A tour of the routes for adopting protocols. A protocol's file needs a vote: test/web/pages/chronicle/adoption/adoption.test.ts reads it.
import type { YardTour } from '../../tours/tour.ts';

export const adoption: YardTour = {
  sight: {},
  async walk({ mara, does, material }) {
    const [model] = (await does(mara, 'GET /adoption/models?language=pt')).body as unknown as readonly object[];
    const file = {
      ...model,
      clauses: [{ kind: 'two-person', id: 'two-people', materials: ['cobre', 'vidro'], second: 'keeper' }],
    };
    const materials = [{ theirs: 'cobre', ours: await material() }, { theirs: 'vidro' }];
    const { body } = await does(mara, 'POST /adoption/matches', { file, materials });
    await does(mara, 'POST /proposals', body['draft']);
  },
};
