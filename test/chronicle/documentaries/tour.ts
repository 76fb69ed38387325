// A tour of every route and event for documentaries.
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const documentaries: YardTour = {
  sight: {
    DocumentaryPublished: MEMBERS,
    DocumentaryChanged: MEMBERS,
    DocumentaryWithdrawn: MEMBERS,
  },
  async walk({ zara, does, makes, reads }) {
    const report = { title: 'Our year', from: '2147-01-01', to: '2147-12-31' };
    const path = `/documentaries/${await makes(zara, 'POST /documentaries', report)}`;
    await does(zara, `PUT ${path}`, { ...report, introduction: 'It was a good one.' });
    await does(zara, `PUT ${path}`, { ...report, from: '2146-01-01', to: '2146-12-31' });
    await does(zara, `POST ${path}/restatement`);
    for (const read of ['/documentaries', path, `${path}/zip`]) await reads(zara, read);
    await does(zara, `DELETE ${path}`);
  },
};
