// The registry as a worker thread loads it: the service's events, views and processes.
import type { EventCatalogue } from '#kernel';
import type { Process } from '../process.ts';
import type { View } from '../view.ts';
import { obligationsView } from './obligations-view.ts';
import type { OwnFile } from './own/file.ts';

/** The exports of the module at `registryUrl`. */
export interface Registry {
  readonly catalogue: EventCatalogue;
  readonly views: readonly View[];
  readonly processes: readonly Process[];
}

/** All the service's views, including the obligations view. @throws Error if two views share a name */
export function viewsOf({ views, processes }: Pick<Registry, 'views' | 'processes'>): readonly View[] {
  const all = processes.length > 0 ? [...views, obligationsView(processes)] : views;
  const names = new Set(all.map(({ name }) => name));
  if (names.size < all.length) throw new Error('two views have one name');
  return all;
}

/** With `own`, the registry has only that view. It runs the operator's code, so call it only in a worker thread. */
export async function loadRegistry(url: string, own?: OwnFile): Promise<Registry> {
  const registry = (await import(url)) as Registry;
  if (!own) return registry;
  const { loadOwnView } = await import('./own/view.ts');
  return { catalogue: registry.catalogue, views: [await loadOwnView(own, registry.catalogue)], processes: [] };
}

/** @throws Error for a view that the registry does not have */
export function findViewByName(views: readonly View[], name: string): View {
  const view = views.find((one) => one.name === name);
  if (!view) throw new Error(`there is no view ${name}`);
  return view;
}
