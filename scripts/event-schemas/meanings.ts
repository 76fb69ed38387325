// Generates what each event means. Most meanings come from the record's English sentences, which are the web app's,
// so the service gets them as a file.
import { catalogue } from '#registry.ts';
import { wordsIn } from '#web/site/words.ts';
import { actName, eventTextsOf } from '#web/words/event-texts.ts';
import { HANDWRITTEN_MEANINGS } from './written-meanings.ts';

export const MEANINGS_FILE = new URL('../../src/reference/event-meanings.json', import.meta.url);

/** The text of `MEANINGS_FILE`. */
export function generateEventMeanings(): string {
  const names = catalogue.types().toSorted();
  const events = Object.fromEntries(names.map((name) => [name, meaningOf(name)]));
  const $comment = 'Generated from the record’s English and written-meanings.ts by `npm run record`. Do not edit.';
  return `${JSON.stringify({ $comment, events }, undefined, 2)}\n`;
}

/** An event type with no text gets no meaning, rather than an invented one. */
export function meaningOf(name: string): string | undefined {
  const words = wordsIn('en');
  const { recordSentences } = eventTextsOf(words);
  return (
    HANDWRITTEN_MEANINGS[name] ?? meaningFromTemplate(recordSentences[name]) ?? meaningFromAct(actName(words, name))
  );
}

/**
 * Turns a record template into prose: links become their text, and slots become property names. If the plain template
 * covers only one of an event's outcomes, write the meaning by hand.
 */
function meaningFromTemplate(template: string | undefined): string | undefined {
  return template
    ?.replace(/\[([^\]]+)\]\([^)]+\)/g, '$1')
    .replace(/^\{(actor|by)\}/, 'Somebody')
    .replace('dispute over {case}', 'dispute {case}')
    .replace(/“(\{\w+\})”/g, '$1')
    .replace(/\}$/, '}.')
    .replaceAll('{what}', 'some {material}')
    .replace(/[{}]/g, '`');
}

const meaningFromAct = (act: string | undefined) => act && `Somebody ${act.charAt(0).toLowerCase()}${act.slice(1)}.`;
