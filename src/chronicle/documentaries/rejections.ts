// Why a documentary cannot be published or downloaded.
import { defineRejections } from '#kernel';

export const MAX_CHAPTERS = 50;
/**
 * The maximum number of votes in one report. It is limited because the proof for each vote may require reading a whole
 * block of the log.
 */
export const MAX_VOTES = 500;
/**
 * The maximum total size of pictures, sound and film, in bytes. Plain zip files and FAT32 sticks are both limited to 4
 * GiB.
 */
export const MAX_MEDIA = 3 * 1024 ** 3;

export const documentaryRejections = defineRejections({
  NoSuchDocumentary: [404, 'this report could not be found', 'It may have been withdrawn. Look in the list.'],
  DocumentaryEmpty: [422, 'a report needs a story or a period', 'Choose a story, or give a first and a last day.'],
  PeriodUnclear: [
    422,
    'a period needs a first day, and a last day that is not before it',
    'Correct the days, or leave both empty.',
  ],
  NothingToRestate: [
    409,
    'this report has no fixed figures that can be restated',
    'If its period is not over, it follows the books by itself. Otherwise publish a new report.',
  ],
  ChapterNotPublished: [409, 'one of these stories is not published', 'Publish it first, or leave it out.'],
  DocumentaryTooLarge: [
    422,
    'this report has more than 3 GiB of pictures, sound and film',
    'Ask its author to split it in two.',
  ],
  PeriodTooLong: [422, `this period has more than ${MAX_VOTES} votes`, 'Ask the author to choose a shorter one.'],
});
