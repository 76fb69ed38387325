// A tour of every route and event for stories. Drafts are for writers only, which test/web/pages/chronicle/stories/stories.test.ts checks.
import { addPicture } from '../media/pictures.ts';
import type { YardTour } from '../../tours/tour.ts';

export const stories: YardTour = {
  sight: {},
  checkedElsewhere: [
    'StoryDrafted',
    'StoryDraftSaved',
    'QuoteAdded',
    'StoryMediumAdded',
    'StoryItemRemoved',
    'StoryDraftDiscarded',
    'StoryPublished',
    'StoryCorrected',
    'StoryWithdrawn',
    'EarlierVersionsWithdrawn',
  ],
  async walk(town) {
    const { zara, service, does, makes, reads } = town;
    const material = await town.material();
    await town.lot(material, 10);
    const position = await town.head();
    const wording = { title: 'Our glass', text: 'We took in [1].', claim: { by: 'A buyer', text: 'They have none.' } };
    const quote = { kind: 'total', subject: 'takenIn', material, position };
    const path = `/stories/${await makes(zara, 'POST /stories', { ...wording, quote })}`;
    await does(zara, `POST ${path}/draft/quotes`, { kind: 'total', subject: 'refusals', position });
    await does(zara, `POST ${path}/draft/media`, { medium: await addPicture(service.url, zara) });
    for (const read of ['/story-drafts', `${path}/draft`]) await reads(zara, read);
    await does(zara, `POST ${path}/publication`, { byline: 'Zara' });
    await does(zara, `PUT ${path}/draft`, { title: 'Our bottles' });
    await does(zara, `DELETE ${path}/draft`);
    await does(zara, `DELETE ${path}/draft/items/2`);
    await does(zara, `POST ${path}/corrections`, { note: 'The refusals did not belong here.' });
    await does(zara, `POST ${path}/earlier-versions/withdrawal`, { reason: 'It had the wrong figure.' });
    await does(zara, `POST ${path}/withdrawal`, { reason: 'The buyer has asked us to.' });
    await does(zara, `POST ${path}/publication`);
    for (const read of ['/stories', path, '/stories.atom']) await reads(zara, read);
  },
};
