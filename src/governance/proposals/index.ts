import type { Registered } from '#runtime';
import { proposalEvents } from './proposal.events.ts';
import { protocolStatusView } from './protocol-status.view.ts';
import { undertakingEvents } from './undertaking.events.ts';

export * from './admissibility.ts';
export * from './awaiting.queries.ts';
export * from './ballots.rows.ts';
export * from './binding.queries.ts';
export * from './charter-changes.rows.ts';
export * from './charter-changes.ts';
export * from './clocks.ts';
export * from './courses.queries.ts';
export * from './courses.rows.ts';
export * from './deadline.words.ts';
export * from './deadlines.ts';
export * from './decided.queries.ts';
export * from './deliberation.ts';
export * from './freezing.ts';
export * from './inactivity.ts';
export * from './involvement.ts';
export * from './machine.ts';
export * from './measure.ts';
export * from './overtaken.ts';
export * from './possible.ts';
export * from './proposal.events.ts';
export * from './proposal.ts';
export * from './protocol-status.tables.ts';
export * from './protocol-status.view.ts';
export * from './queries.ts';
export * from './rejections.ts';
export * from './renewal.ts';
export * from './requirements.ts';
export * from './revising.ts';
export * from './rivals.queries.ts';
export * from './text-checks.ts';
export * from './undertaking.events.ts';
export * from './votes.queries.ts';

export const proposalsRegistry: Registered = {
  events: [proposalEvents, undertakingEvents],
  views: [protocolStatusView],
};
