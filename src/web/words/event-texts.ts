// Collects what the features' texts say about their events. Any group of texts can have these two lists.
import type { Words } from '../visit.ts';

export interface EventTexts {
  /**
   * What a person did, as My page lists it. It is null if only the service causes the event, if another event of the
   * same action has the label, or if the act is secret or too routine to list. An event that only programs cause needs
   * no entry.
   */
  readonly acts: Readonly<Record<string, string | null>>;
  /** Templates for the record's sentences. */
  readonly recordSentences: Readonly<Record<string, string>>;
}

function entriesOf(texts: object, list: keyof EventTexts): [string, string][] {
  return Object.entries(texts).flatMap(([name, group]) => {
    if (typeof group !== 'object' || group === null) return [];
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

/** Returns undefined for an event that My page does not list. */
export const actName = (words: Words, type: string): string | undefined => eventTextsOf(words).acts[type] ?? undefined;
