// Collects what the features' texts say about their events. Any group of texts can have these two lists.
import type { Words } from '../visit.ts';

type ByEventType = Readonly<Record<string, string>>;

export interface EventTexts {
  /** What a person did, as My page lists it. Events that follow automatically from others are left out. */
  readonly acts: ByEventType;
  /** Templates for the record's sentences. */
  readonly recordSentences: ByEventType;
}

function entriesOf(texts: object, list: keyof EventTexts): [string, string][] {
  return Object.entries(texts).flatMap(([name, group]) => {
    if (typeof group !== 'object') return [];
    return name === list ? Object.entries<string>(group) : entriesOf(group, list);
  });
}

const cache = new WeakMap<Words, EventTexts>();

export function eventTextsOf(words: Words): EventTexts {
  const collect = (list: keyof EventTexts) => Object.fromEntries(entriesOf(words, list));
  const texts = cache.get(words) ?? {
    acts: collect('acts'),
    recordSentences: collect('recordSentences'),
  };
  cache.set(words, texts);
  return texts;
}

/** Returns undefined for an event that is only one part of an action. */
export const actName = (words: Words, type: string): string | undefined => eventTextsOf(words).acts[type];
