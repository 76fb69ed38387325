// What pages need for containers.
export * from './container.commands.ts';
export * from './containers.queries.ts';
export * from './containers.view.ts';
