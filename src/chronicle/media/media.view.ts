// The view of pictures, sound and film, and of the pages that show them.
import type { Instant } from '#kernel';
import { json, nullable, oneOf, temporal, view } from '#runtime';
import type { Consent, MediaPlaced, MediumEvent, MediumFile } from './media.events.ts';

export const mediaView = view<MediumEvent | MediaPlaced>()({
  name: 'media',
  version: 1,
  tables: {
    medium: temporal(
      {
        file: json<MediumFile>(),
        description: 'text?',
        consent: nullable(oneOf<Consent>()),
        /** When the medium becomes public on each page that shows it, keyed by the page's path. */
        places: json<Readonly<Record<string, Instant>>>(),
        isWithdrawn: 'boolean',
      },
      [['isWithdrawn']],
    ),
    /** The media on each page, keyed by the page's path. */
    place: temporal({ media: json<readonly string[]>() }),
  },
  project: {
    MediumAdded({ data: { medium, ...file } }, rows) {
      if (rows.medium.current(medium)) return;
      const blank = { description: null, consent: null, places: {}, isWithdrawn: false };
      rows.medium.open(medium, { file, ...blank });
    },
    MediumDescribed: ({ data: { medium, ...described } }, rows) => rows.medium.change(medium, described),
    MediumWithdrawn: ({ data }, rows) => rows.medium.change(data.medium, { description: null, isWithdrawn: true }),
    MediaPlaced({ data: { on, media, from } }, rows) {
      const before = rows.place.cell(on, 'media');
      for (const medium of new Set([...(before ?? []), ...media])) {
        const places = rows.medium.cell(medium, 'places');
        if (!places) continue;
        const { [on]: _, ...others } = places;
        rows.medium.change(medium, { places: media.includes(medium) ? { ...others, [on]: from } : others });
      }
      rows.place.put(on, { media });
    },
  },
});
