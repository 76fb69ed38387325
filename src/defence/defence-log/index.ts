// What other features may use of the defence log, which lists siphon attempts, sabotage reports and evidence.
export * from './attempt-counts.ts';
export * from './defence-log.queries.ts';
export * from './defence-log.view.ts';
export * from './refusal.ts';
