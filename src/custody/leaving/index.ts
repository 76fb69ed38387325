// Exports the check of whether a lot may leave the community.
export * from './leaving.ts';
