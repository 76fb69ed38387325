// The commands for correcting names and sources that pages use.
export { CorrectSource, RenameMaterial, RenamePlace } from './name.commands.ts';
