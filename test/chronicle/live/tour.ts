// A tour of every route and event for live pages. Only writers see the events, which test/web/pages/chronicle/live/live.test.ts checks.
import type { YardTour } from '../../tours/tour.ts';

export const live: YardTour = {
  sight: {},
  checkedElsewhere: ['LivePageOpened', 'LivePageChanged', 'LivePageEnded', 'LiveLinePosted', 'LiveLineTakenDown'],
  async walk(town) {
    const { zara, mara, does, makes, reads } = town;
    const startsAt = town.in({});
    const endsAt = town.in({ days: 1 });
    const page = await makes(mara, 'POST /gatherings', { title: 'Open day', where: 'The hall', startsAt, endsAt });
    const path = `/live/${page}`;
    await does(zara, 'POST /live', { occasion: 'gathering', page, sentence: 'The doors are open.', delayMinutes: 5 });
    await reads(mara, path);
    await does(zara, `PUT ${path}`, { sentence: 'The hall is full.', delayMinutes: 0 });
    const line = await makes(zara, `POST ${path}/lines`, { text: 'Soup is ready.' });
    for (const read of ['/live', path]) await reads(mara, read);
    await does(zara, `DELETE ${path}/lines/${line}`);
    await does(zara, `POST ${path}/end`);
  },
};
