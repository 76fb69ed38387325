// A tour of every route and event for gatherings.
import { EVERYBODY } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const gatherings: YardTour = {
  sight: {
    GatheringPlanned: EVERYBODY,
    GatheringChanged: EVERYBODY,
    GatheringCancelled: EVERYBODY,
    AnnouncementPosted: EVERYBODY,
    AnnouncementTakenDown: EVERYBODY,
  },
  async walk(town) {
    const { mara, does, makes, reads } = town;
    const startsAt = town.in({});
    const endsAt = town.in({ days: 1 });
    const plan = { title: 'Repair fair', where: 'The hall', startsAt, endsAt };
    const path = `/gatherings/${await makes(mara, 'POST /gatherings', plan)}`;
    await does(mara, `PUT ${path}`, { ...plan, programme: [{ title: 'Kettles', startsAt, endsAt, where: 'Bench' }] });
    const announcement = await makes(mara, `POST ${path}/announcements`, { text: 'Use the side door.' });
    await town.lot(await town.material(), 10);
    for (const read of ['/gatherings', path, `${path}/calendar`, `${path}/material`]) await reads(mara, read);
    await does(mara, `DELETE ${path}/announcements/${announcement}`);
    await does(mara, `POST ${path}/cancellation`, { reason: 'The hall is flooded.' });
  },
};
