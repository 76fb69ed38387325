// Public exports of cases.
export * from './case.events.ts';
export * from './case.ts';
export * from './cases.queries.ts';
export { casesRegistry } from './cases.registry.ts';
export * from './cases.view.ts';
export { toNamedSubject, type NamedSubject } from './matter.ts';
export { isOurPartyInView, sideOf, speakersOf } from './sides.ts';
