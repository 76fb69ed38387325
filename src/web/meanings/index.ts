// What each type of event means, for the API reference. Most meanings are the English texts that the record shows.
import type { EventCatalogue } from '#kernel';
import { actName } from '#personal/my-page/pages/act-name.ts';
import { templatesIn } from '#history/record/pages/sentences.ts';
import { english } from '../words/en/index.ts';
import { WRITTEN } from './written.ts';

type Texts = Readonly<Record<string, string>>;

/** An event type with no text gets no meaning, rather than an invented one. */
export function eventMeanings(catalogue: EventCatalogue) {
  const templates = templatesIn(english);
  return catalogue.types().map((name) => ({
    name,
    type: catalogue.describe(name).wire,
    meaning: WRITTEN[name] ?? fromSentence(templates, name) ?? fromLabel(name) ?? fromAct(name),
  }));
}

/**
 * Turns a record template into prose: links become their text, and slots become property names. Skips events with
 * several templates, since each covers only one case.
 */
function fromSentence(templates: Texts, name: string): string | undefined {
  if (Object.keys(templates).some((key) => key.startsWith(`${name} `))) return undefined;
  return templates[name]
    ?.replace(/\[([^\]]+)\]\([^)]+\)/g, '$1')
    .replace(/^\{(actor|by)\}/, 'Somebody')
    .replace(/“(\{\w+\})”/g, '$1')
    .replace(/\}$/, '}.')
    .replaceAll('{what}', 'some {material}')
    .replace(/[{}]/g, '`');
}

function fromLabel(name: string): string | undefined {
  const label = (english.record.labels as Texts)[name];
  return label && `${label}.`;
}

function fromAct(name: string): string | undefined {
  const act = actName(english, name);
  return act && `Somebody ${act.charAt(0).toLowerCase()}${act.slice(1)}.`;
}
