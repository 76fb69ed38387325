// A tour of every route and event for watching outside parties.
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const siphoning: YardTour = {
  sight: {
    AttemptReported: MEMBERS,
    AttemptReportWithdrawn: MEMBERS,
  },
  async walk(town) {
    const { mara, meridian, does, reads } = town;
    const material = await town.material();
    const report = await town.makes(mara, 'POST /reported-attempts', { channel: 'gate', statement: 'A man in a van.' });
    await does(mara, `POST /reported-attempts/${report}/withdrawal`);
    await does(mara, 'POST /reported-attempts', { channel: 'phone', party: meridian, material, statement: 'Cash.' });
    await reads(mara, `/reported-attempts?party=${meridian}`);
    await reads(mara, '/defence');
    await reads(mara, `/defence/parties/${meridian}`);
  },
};
