// What the generated `biolithic/events` and `biolithic/commands` are made of.
export { Call } from '../buses/calls.ts';
export { eventClassOf } from '../buses/event-classes.ts';
