// My page lists what a person did by each event's label. An event that nobody has labelled would silently be missing.
import { expect, test } from '@jest/globals';
import { catalogue } from '#registry.ts';
import { wordsIn } from '#web/site/words.ts';
import { eventTextsOf } from '#web/words/event-texts.ts';
import { isEventForPrograms } from './for-programs.ts';

const { acts } = eventTextsOf(wordsIn('en'));

test('every event has a label for My page, is left off on purpose, or is only for programs', () => {
  const unlabelled = catalogue.types().filter((type) => !(type in acts) && !isEventForPrograms(type));
  if (unlabelled.length > 0)
    throw new Error(
      `Add these under \`acts\` in their feature's event.texts.ts: ${unlabelled.join(', ')}.\nSay what the person did, as in \`PollEnded: 'Closed a poll'\`. Write \`null\` instead if only the service causes the event, if another event of the same action has the label, or if the act is secret or too routine to list.\nAn event needs neither if only commands without a form write it, as \`{ type: 'Name' }\` in their decisions.`,
    );
});

test('no label is written for an event that does not exist', () => {
  expect(Object.keys(acts).filter((type) => !catalogue.types().includes(type))).toEqual([]);
});
