export * from './custody-chain.ts';
export type { Finding, HandoverJudged, RuleInForce } from './finding.ts';
