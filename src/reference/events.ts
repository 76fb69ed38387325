// What each type of event means and holds, for the OpenAPI document. `npm run record` generates both.
import { readFileSync } from 'node:fs';
import type { EventCatalogue } from '#kernel';
import { readDataSchemas, withoutProperties } from './data-schemas.ts';

/** By the event's name in code. */
const readMeanings = (): Readonly<Record<string, string>> =>
  JSON.parse(readFileSync(new URL('./event-meanings.json', import.meta.url), 'utf8')).events;

/** An event that is newer than the generated files must not break the document. A test reports it. */
export function describeEventsForApi(catalogue: EventCatalogue) {
  const meanings = readMeanings();
  const { events, definitions } = readDataSchemas();
  const types = catalogue.types().map((name) => {
    const { withheld = [] } = catalogue.describe(name);
    return {
      name,
      type: catalogue.publishedNameOf(name),
      meaning: meanings[name],
      data: withoutProperties(events[name] ?? {}, withheld),
    };
  });
  return { types, definitions };
}
