import type { Registered } from '#runtime';
import { gateEvents } from './gate.ts';
import { networkView } from './network.view.ts';

export { checkAtGate, GATE_GROUNDS, type GateCheck } from './gate-check.ts';
export * from './network.queries.ts';
export { networkView } from './network.view.ts';

export const networkRegistry: Registered = { events: [gateEvents], views: [networkView] };
