// Public exports for verifying proofs of the log. The `Proofs` service, which creates them, is exported separately.
export * from './checkpoint.ts';
export * from './entry.ts';
export * from './entry-proof.ts';
export * from './excerpt.ts';
export * from './not-proven.ts';
export * from './note.ts';
export * from './receipt.ts';
export * from './remote-log.ts';
export * from './witness.ts';
