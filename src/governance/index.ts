// Governance: proposals, ballots, and the enactment of proposals that pass.
export * from './delegation/index.ts';
export * from './deliberation/index.ts';
export * from './departure/index.ts';
export * from './disputes/index.ts';
export * from './enactment/index.ts';
export * from './paper-votes/index.ts';
export * from './privacy/index.ts';
export * from './proposals/index.ts';
export * from './sessions/index.ts';
export * from './show-of-hands/index.ts';
export * from './suspensions/index.ts';
export * from './voting/index.ts';
