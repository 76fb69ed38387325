// A tour of every route and event for watching outside parties.
import type { Tour } from '../../tours/tour.ts';

export const siphoning: Tour = {
  sight: { AttemptReported: [], AttemptReportWithdrawn: [] },
  async walk(yard) {
    const { mara, meridian, does, reads } = yard;
    const material = await yard.material();
    const report = await yard.makes(mara, 'POST /reported-attempts', { channel: 'gate', statement: 'A man in a van.' });
    await does(mara, `POST /reported-attempts/${report}/withdrawal`);
    await does(mara, 'POST /reported-attempts', { channel: 'phone', party: meridian, material, statement: 'Cash.' });
    await reads(mara, `/reported-attempts?party=${meridian}`);
    await reads(mara, '/defence');
    await reads(mara, `/defence/parties/${meridian}`);
  },
};
