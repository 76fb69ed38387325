// Public exports of calls for help.
export { callsForHelpRegistry } from './calls-for-help.registry.ts';
export * from './call.events.ts';
export * from './call.ts';
export * from './calls.queries.ts';
export { callsView } from './calls.view.ts';
export * from './links.ts';
export { callRejections, PLEDGES_AN_HOUR } from './rejections.ts';
