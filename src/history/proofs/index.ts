// What other features may use of proofs.
export * from './checkpoint.ts';
export * from './entry-proof.ts';
export * from './entry.ts';
export * from './excerpt.ts';
export * from './not-proven.ts';
export * from './note.ts';
export * from './receipt.ts';
export * from './remote-log.ts';
export * from './witness.ts';
