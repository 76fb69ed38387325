// What each type of event means, for the API reference. Most meanings are the English texts that the record shows.
import type { EventCatalogue } from '#kernel';
import { actName } from '#personal/my-page/pages/act-name.ts';
import { collectTemplates } from '#history/record/pages/sentences.ts';
import { english } from '../words/en/index.ts';
import { HANDWRITTEN_MEANINGS } from './written.ts';

type Texts = Readonly<Record<string, string>>;

/** An event type with no text gets no meaning, rather than an invented one. */
export function eventMeanings(catalogue: EventCatalogue) {
  const templates = collectTemplates(english);
  return catalogue.types().map((name) => ({
    name,
    type: catalogue.describe(name).wire,
    meaning:
      HANDWRITTEN_MEANINGS[name] ??
      meaningFromTemplate(templates, name) ??
      meaningFromLabel(name) ??
      meaningFromActName(name),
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

function meaningFromLabel(name: string): string | undefined {
  const label = (english.record.labels as Texts)[name];
  return label && `${label}.`;
}

function meaningFromActName(name: string): string | undefined {
  const act = actName(english, name);
  return act && `Somebody ${act.charAt(0).toLowerCase()}${act.slice(1)}.`;
}
