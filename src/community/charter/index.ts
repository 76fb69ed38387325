import type { Registered } from '#runtime';
import { materialEvents } from './catalogue.ts';
import { charterEvents } from './charter.events.ts';

export * from './barrier.ts';
export * from './catalogue.ts';
export * from './charter-text.ts';
export * from './charter.events.ts';
export * from './charter.ts';
export * from './clause-suspension.ts';
export * from './clause.ts';
export * from './conflicts.ts';
export * from './decision-rule.ts';
export * from './emergency.ts';
export * from './enactment-rules.ts';
export * from './evaluation.ts';
export * from './hold.ts';
export * from './offices.ts';
export * from './order.ts';
export * from './privacy.ts';
export * from './publicity.ts';
export * from './ratification.ts';
export * from './ration.ts';
export * from './rule-changes.ts';
export * from './rules.ts';
export * from './stays.ts';

export const charterRegistry: Registered = { events: [charterEvents, materialEvents] };
