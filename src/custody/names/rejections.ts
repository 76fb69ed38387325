// Rejections for correcting a name or a source.
import { defineRejections } from '#kernel';

export const nameRejections = defineRejections({
  NameTaken: [409, 'this name is already taken', 'Choose a different one, so that the two can be told apart.'],
  MayNotRename: [403, 'you cannot correct this name', 'Ask a keeper or a steward.'],
  MayNotCorrectSource: [
    403,
    'only a keeper, or the person who entered the load, can correct its source',
    'Ask one of them.',
  ],
  NotALoad: [422, 'this lot was not taken in as a load', 'Correct the source on the load that it came from.'],
});
