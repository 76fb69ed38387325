// What each type of event means, for the API reference. Most meanings are the English texts that the record shows.
import type { EventCatalogue } from '#kernel';
import { eventTextsOf } from '../words/event-texts.ts';
import { wordsIn } from '../words/index.ts';
import { HANDWRITTEN_MEANINGS } from './written.ts';

/** An event type with no text gets no meaning, rather than an invented one. */
export function eventMeanings(catalogue: EventCatalogue) {
  const { recordSentences, acts } = eventTextsOf(wordsIn('en'));
  return catalogue.types().map((name) => ({
    name,
    type: catalogue.describe(name).wire,
    meaning: HANDWRITTEN_MEANINGS[name] ?? meaningFromTemplate(recordSentences[name]) ?? meaningFromAct(acts[name]),
  }));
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
