// Public exports of cases.
export * from './case.events.ts';
export * from './case.ts';
export * from './cases.queries.ts';
export { casesRegistry } from './cases.registry.ts';
export * from './cases.view.ts';
export { namedBy, type NamedSubject } from './matter.ts';
export { oursInView, sideOf, speakersOf } from './sides.ts';
