// The commands that pages send. They are not in the main index, because worker threads cannot load decorators.
export { ChangeDocumentary, PublishDocumentary, WithdrawDocumentary } from '../documentary.commands.ts';
