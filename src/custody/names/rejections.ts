// Rejections for correcting a name or a source.
import { defineRejections } from '#kernel';

export const nameRejections = defineRejections({
  NameTaken: [409, 'another one already has this name', 'Choose a name that tells them apart.'],
  MayNotRename: [403, 'you cannot correct this name', 'Ask a keeper or a steward.'],
  MayNotCorrectSource: [
    403,
    'only a keeper, or the person who entered the load, can correct its source',
    'Ask one of them.',
  ],
  NotALoad: [422, 'this lot was not taken in as a load', 'Correct the source on the load that it came from.'],
});
