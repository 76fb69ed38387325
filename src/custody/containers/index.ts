// The container commands, queries and view that pages use.
export * from './container.commands.ts';
export * from './containers.queries.ts';
export * from './containers.view.ts';
