// A tour of every route and event for published pictures, sound and film.
import { addPicture } from './pictures.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const media: YardTour = {
  sight: {
    MediumAdded: MEMBERS,
    MediumDescribed: MEMBERS,
    MediumWithdrawn: MEMBERS,
  },
  // Stories and live pages cause it.
  checkedElsewhere: ['MediaPlaced'],
  async walk({ service, zara, does, reads }) {
    const path = `/media/${await addPicture(service.url, zara)}`;
    const { withdrawal } = await reads<{ withdrawal: string }>(zara, path);
    await (await fetch(`${service.url}${path}/file`, { headers: { authorization: `Bearer ${zara.token}` } })).bytes();
    await does({ id: '', token: undefined }, `POST ${new URL(withdrawal).pathname}`, {});
  },
};
