import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { handles, type StreamsOf } from '#runtime';
import { charter, CHARTER_STREAM } from '../charter/charter.ts';
import { membership, memberStream } from '../directory/membership.ts';
import {
  BeginImport,
  ConfirmImport,
  EnterMembers,
  ProposeImport,
  ProposePerson,
  RejectImport,
  StageRows,
} from './register.commands.ts';
import { countImportSupport, loadNextImportRows } from './register.context.ts';
import {
  importStagingDecider,
  importStagingFold,
  importStream,
  partStream,
  REGISTER_STREAM,
  registerFold,
  registerImportDecider,
} from './register.ts';

const registerImportStreams: StreamsOf<typeof registerImportDecider> = {
  stream: () => REGISTER_STREAM,
  context: async (command, load, { actor }, state) => ({
    charter: load(charter, CHARTER_STREAM),
    membership: load(membership, memberStream(actor)),
    begun: command instanceof ProposeImport ? load(importStagingFold, importStream(command.import)).begun : undefined,
    rows: command instanceof EnterMembers ? await loadNextImportRows(state, load) : [],
    ...(command instanceof ConfirmImport ? countImportSupport(state, actor, load) : { wantedBy: 0, stewards: 0 }),
  }),
};

@CommandHandler(ConfirmImport)
export class ConfirmImportHandler extends DeciderHandler(registerImportDecider, ConfirmImport, registerImportStreams) {}

@CommandHandler(RejectImport)
export class RejectImportHandler extends DeciderHandler(registerImportDecider, RejectImport, registerImportStreams) {}

export const serviceCommands = [
  handles(importStagingDecider, [BeginImport, StageRows], {
    stream: (command, { newId }) =>
      command instanceof StageRows ? partStream(command.import, command.part) : importStream(newId()),
    context: (_, load, { actor }) => ({
      charter: load(charter, CHARTER_STREAM),
      membership: load(membership, memberStream(actor)),
      register: load(registerFold, REGISTER_STREAM),
    }),
  }),
  handles(registerImportDecider, [ProposeImport, ProposePerson, EnterMembers], registerImportStreams),
];
