// Command classes for the pages' forms. They are kept out of the main index, which worker threads must be able to load.
export * from '../charter/founding.commands.ts';
export * from '../membership/membership.commands.ts';
export * from '../membership/office.commands.ts';
export * from '../membership/standing.commands.ts';
export * from '../parties/party.commands.ts';
export * from '../people/contact.commands.ts';
export * from '../people/invitation.commands.ts';
export * from '../people/naming.commands.ts';
export * from '../people/relinking.commands.ts';
export * from '../people/sign-in.commands.ts';
export { ConfirmImport, RejectImport } from '../register/register.commands.ts';
export * from '../sheets/table.commands.ts';
