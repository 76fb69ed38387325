// Public exports of the network of places.
export { checkAtGate, type GateCheck } from './gate-check.ts';
export * from './network.queries.ts';
export { networkRegistry } from './network.registry.ts';
export { networkView } from './network.view.ts';
