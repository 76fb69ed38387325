export * from './custody-chain.ts';
export type { Finding, RuleInForce } from './finding.ts';
