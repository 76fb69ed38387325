// What each type of event means and holds, for the API reference. Most meanings are the English texts of the record.
import type { EventCatalogue } from '#kernel';
import { actName, eventTextsOf } from '#web/words/event-texts.ts';
import { wordsIn } from '../words.ts';
import { readDataSchemas, withoutProperties } from './data-schemas.ts';
import { HANDWRITTEN_MEANINGS } from './written.ts';

/** An event type with no text gets no meaning, rather than an invented one. */
export function describeEventsForApi(catalogue: EventCatalogue) {
  const words = wordsIn('en');
  const { recordSentences } = eventTextsOf(words);
  const { events, definitions } = readDataSchemas();
  const types = catalogue.types().map((name) => {
    const { withheld = [] } = catalogue.describe(name);
    return {
      name,
      type: catalogue.publishedNameOf(name),
      meaning:
        HANDWRITTEN_MEANINGS[name] ??
        meaningFromTemplate(recordSentences[name]) ??
        meaningFromAct(actName(words, name)),
      // An event that is newer than the generated schemas must not break the reference. A test reports it.
      data: withoutProperties(events[name] ?? {}, withheld),
    };
  });
  return { types, definitions };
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
