// The commands that pages send. They are not in the main index, because worker threads cannot load decorators.
export * from '../sabotage.commands.ts';
export { FileEvidence } from '#community/evidence/evidence.commands.ts';
