export { isDecrease, readAmounts, type AmountChange } from './amounts.ts';
export { listAncestry, type ChainTables } from './ancestry.ts';
export * from './custody-chain.ts';
export type { Finding, RuleInForce } from './finding.ts';
