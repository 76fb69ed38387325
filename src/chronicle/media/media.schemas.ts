import { objectOf } from '#http';
import { CONSENTS, MEDIUM_KINDS } from './media.events.ts';
import type { AvailableMedium, ShownMedium } from './media.queries.ts';
import type { AddedMedium } from './uploads.service.ts';

const id = { type: 'string', description: 'The medium’s id: the SHA-256 hash of the published file, in hex.' };

const file = {
  kind: { enum: MEDIUM_KINDS, description: 'What it is.' },
  mediaType: { type: 'string', description: 'The type that the file is served as.' },
  size: { type: 'integer', description: 'The published file’s size in bytes.' },
};

const pixels = {
  width: { type: 'integer', description: 'A picture’s width in pixels.' },
  height: { type: 'integer', description: 'A picture’s height in pixels.' },
};

export const addedMedium = objectOf<AddedMedium, 'width' | 'height'>(
  { hash: id, ...file, position: { type: 'integer', description: 'The log position of the upload.' } },
  pixels,
);

const described = {
  ...file,
  description: { type: 'string', description: 'What is seen or heard.' },
  consent: { enum: CONSENTS, description: 'Whether the people in it agreed, or nobody can be recognised.' },
};

export const availableMedium = objectOf<
  Omit<AvailableMedium, 'state'> & { readonly withdrawal?: string },
  'width' | 'height' | 'withdrawal'
>(
  { medium: id, ...described },
  {
    ...pixels,
    withdrawal: {
      type: 'string',
      description: 'For chroniclers: the link to give to the people in it, with which they can withdraw it.',
    },
  },
);

/** The schema of a medium that is embedded in another response, such as a story. */
export const shownMedium = objectOf<AvailableMedium, Exclude<keyof AvailableMedium, keyof ShownMedium>>(
  {
    medium: id,
    state: {
      enum: ['available', 'withdrawn', 'withheld'],
      description: 'Only an available medium has the other properties, and a file at `/media/{medium}/file`.',
    },
  },
  { ...described, ...pixels },
);
