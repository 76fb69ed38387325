// A tour of My page, and of the private addresses of its calendar.
import { AUDITORS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const myPage: CastTour = {
  sight: {
    CalendarAddressGiven: { ...AUDITORS, persons: ['person'] },
    CalendarAddressRevoked: { ...AUDITORS, persons: ['person'] },
  },

  async walk({ arno, anybody, does, refuses, readsAll, personal }) {
    await readsAll(arno, '/my-page', '/my-page/acts?limit=3');
    const label = personal('Grandmother’s old tablet');
    const { id, url } = (await does(arno, 'POST /my-page/calendar/addresses', { label })).body as {
      id: string;
      url: string;
    };
    await readsAll(arno, '/my-page/calendar/addresses');
    await does(anybody, `GET ${new URL(url).pathname}`);
    await does(arno, `DELETE /my-page/calendar/addresses/${id}`);
    await refuses('NoSuchCalendarAddress', arno, `DELETE /my-page/calendar/addresses/${id}`);
  },
};
