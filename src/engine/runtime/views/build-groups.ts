// Divides views into groups for building. Each group gets one thread and one pass over the log.
import { type LogReader, FORMAT_NOTICES } from '#event-log';
import type { EventCatalogue } from '#kernel';
import type { View } from '../view.ts';
import { FORMAT_NOTICED } from '../recorded.ts';

/** How many places in the log to sample. */
const SAMPLES = 32;
const SAMPLE = 64;

/** The wire names of the events that a view handles. */
export function handledWireNamesOf(view: View, catalogue: EventCatalogue): readonly string[] {
  const handled = catalogue.types().filter((type) => '*' in view.project || type in view.project);
  const notices = FORMAT_NOTICED in view.project ? FORMAT_NOTICES : [];
  return [...notices, ...handled.flatMap((type) => catalogue.wireNamesOf(type))];
}

/** Balances the groups: each view, heaviest first, goes to the group with the least work. */
export function groupViewsByCost(
  views: readonly View[],
  groups: number,
  log: Pick<LogReader, 'head' | 'readAll'>,
  catalogue: EventCatalogue,
): View[][] {
  const sample = sampleEventTypes(log);
  const weighed = views
    .map((view) => ({ view, weight: estimateBuildCost(view, sample, catalogue) }))
    .toSorted((a, b) => b.weight - a.weight);
  const shares = Array.from({ length: Math.min(groups, views.length) }, () => ({ views: [] as View[], weight: 0 }));
  for (const { view, weight } of weighed) {
    const lightest = shares.reduce((a, b) => (b.weight < a.weight ? b : a));
    lightest.views.push(view);
    lightest.weight += weight;
  }
  return shares.map((share) => share.views);
}

/**
 * Estimates how much work it takes to build a view. The estimate is the number of sampled events that the view handles,
 * multiplied by the root of the number of its tables and indexes: an event writes to only a few of them.
 */
function estimateBuildCost(view: View, sample: readonly string[], catalogue: EventCatalogue): number {
  const types = new Set(handledWireNamesOf(view, catalogue));
  const lists = Object.values(view.tables).reduce(
    (sum, table) => sum + 1 + table.lists.length + (table.kind === 'temporal' ? table.ordered.length : 0),
    0,
  );
  return 1 + Math.sqrt(lists) * sample.filter((type) => types.has(type)).length;
}

/** Samples event types evenly from the whole log. */
function sampleEventTypes(log: Pick<LogReader, 'head' | 'readAll'>): string[] {
  const { position: head } = log.head();
  return Array.from({ length: SAMPLES }, (_, n) => Math.floor((head * n) / SAMPLES)).flatMap((after) =>
    log.readAll(after, SAMPLE).map(({ type }) => type),
  );
}
