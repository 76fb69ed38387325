// The view of pictures, sound and film, and of the pages that show them.
import type { Instant } from '#kernel';
import { temporal, view } from '#runtime';
import type { MediaPlaced, MediumEvent } from './media.events.ts';

/** When a medium becomes public on each page that shows it, keyed by the page's path. */
export type Places = Readonly<Record<string, Instant>>;

export const mediaView = view<MediumEvent | MediaPlaced>()({
  name: 'media',
  version: 1,
  tables: {
    medium: temporal(
      {
        file: 'json',
        description: 'text?',
        consent: 'text?',
        places: 'json',
        isWithdrawn: 'boolean',
      },
      [['isWithdrawn']],
    ),
    /** The media on each page, keyed by the page's path. */
    place: temporal({ media: 'json' }),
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
      const before = rows.place.cell(on, 'media') as readonly string[] | undefined;
      for (const medium of new Set([...(before ?? []), ...media])) {
        const places = rows.medium.cell(medium, 'places') as Places | undefined;
        if (!places) continue;
        const { [on]: _, ...others } = places;
        rows.medium.change(medium, { places: media.includes(medium) ? { ...others, [on]: from } : others });
      }
      if (before) rows.place.change(on, { media });
      else rows.place.open(on, { media });
    },
  },
});
