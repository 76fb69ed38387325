import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { lotStream } from '../lot-state/lot.events.ts';
import { extensionDecider, loadExtensionContext } from './extension.ts';
import { ExtendLoan, RecordLoanReturn } from './loan.commands.ts';
import { loadReturnContext, returnDecider } from './return.ts';

@CommandHandler(RecordLoanReturn)
export class RecordLoanReturnHandler extends DeciderHandler(returnDecider, RecordLoanReturn, {
  stream: ({ lot }) => lotStream(lot),
  context: loadReturnContext,
}) {}

@CommandHandler(ExtendLoan)
export class ExtendLoanHandler extends DeciderHandler(extensionDecider, ExtendLoan, {
  stream: ({ lot }) => lotStream(lot),
  context: loadExtensionContext,
}) {}
