// Command classes for the pages' forms. They are kept out of the main index, which worker threads must be able to load.
export * from '../erasure.commands.ts';
