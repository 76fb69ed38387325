// What each type of event means, for the API reference. Most meanings are the English texts that the record shows.
import type { EventCatalogue } from '#kernel';
import { eventTextsOf } from '../words/event-texts.ts';
import { wordsIn } from '../words/index.ts';
import { HANDWRITTEN_MEANINGS } from './written.ts';

type Texts = Readonly<Record<string, string>>;

/** An event type with no text gets no meaning, rather than an invented one. */
export function eventMeanings(catalogue: EventCatalogue) {
  const { recordSentences, recordLabels, acts } = eventTextsOf(wordsIn('en'));
  return catalogue.types().map((name) => ({
    name,
    type: catalogue.describe(name).wire,
    meaning:
      HANDWRITTEN_MEANINGS[name] ??
      meaningFromTemplate(recordSentences, name) ??
      meaningFromLabel(recordLabels[name]) ??
      meaningFromAct(acts[name]),
  }));
}

/**
 * Turns a record template into prose: links become their text, and slots become property names. Skips events with
 * several templates, since each covers only one case.
 */
function meaningFromTemplate(templates: Texts, name: string): string | undefined {
  if (Object.keys(templates).some((key) => key.startsWith(`${name} `))) return undefined;
  return templates[name]
    ?.replace(/\[([^\]]+)\]\([^)]+\)/g, '$1')
    .replace(/^\{(actor|by)\}/, 'Somebody')
    .replace(/“(\{\w+\})”/g, '$1')
    .replace(/\}$/, '}.')
    .replaceAll('{what}', 'some {material}')
    .replace(/[{}]/g, '`');
}

const meaningFromLabel = (label: string | undefined) => label && `${label}.`;

const meaningFromAct = (act: string | undefined) => act && `Somebody ${act.charAt(0).toLowerCase()}${act.slice(1)}.`;
