// What is only for programs, and so needs no label and no translation: a command that has a route but no form, and the
// events and rejections that nothing else causes.
import { listServiceRoutes } from '#app/engine/api-sources.ts';
import { bindingsOf } from '#http';
import { ServiceModule } from '#service.module.ts';
import { createWriterFinder } from './event-writers.ts';
import { hasForm } from './forms.ts';
import { readSources, SERVICE } from './syntax.ts';

const routes = listServiceRoutes().map(({ metadata }) => metadata);

const commands = new Set(bindingsOf(ServiceModule).flatMap((binding) => binding.commands.map(({ name }) => name)));

// A route's body that has no handler is turned into other commands, which pages may send.
const forPrograms = new Set(
  routes.flatMap(({ command }) => command?.name ?? []).filter((name) => commands.has(name) && !hasForm(name)),
);

const areAllForPrograms = (senders: readonly string[]): boolean =>
  senders.length > 0 && senders.every((command) => forPrograms.has(command));

const findWriters = createWriterFinder(readSources(`${SERVICE}/**/*.ts`), commands);

export const isEventForPrograms = (type: string): boolean => areAllForPrograms(findWriters(type));

export const isRejectionForPrograms = (name: string): boolean =>
  areAllForPrograms(routes.filter(({ rejects }) => rejects?.includes(name)).map(({ command }) => command?.name ?? ''));
