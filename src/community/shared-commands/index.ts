// The community's command classes that other modules reuse in their own commands.
export * from './rules.commands.ts';
export * from '../people/contact.commands.ts';
