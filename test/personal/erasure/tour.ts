// A tour of every route and event for erasing a person. test/web/pages/personal/erasure/erasure.test.ts checks who sees a request.
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const erasure: YardTour = {
  sight: { PersonErased: MEMBERS },
  checkedElsewhere: ['ErasureRequested', 'ErasureRequestDropped'],
  async walk(town) {
    const { zara, does, reads } = town;
    const edda = await town.member('Edda');
    const finn = await town.member('Finn');
    const request = `/persons/${edda.id}/erasure-request`;
    await reads(edda, '/my-page/data');
    await does(edda, `POST ${request}`);
    await does(edda, `DELETE ${request}`);
    await does(edda, `POST ${request}`);
    await does(zara, `POST /persons/${edda.id}/erasure`);
    await does(await town.operator(), 'POST /erasures', { person: finn.id });
  },
};
