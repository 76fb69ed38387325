// Command handlers for suspending a faulty clause.
import { CommandHandler } from '@nestjs/cqrs';
import { CHARTER_STREAM, loadRepresentedParties, membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import { handles, type StreamsOf } from '#runtime';
import { EndSuspension, SuspendClause } from './suspension.commands.ts';
import { suspensionDecider } from './suspension.ts';

const suspensionStreams: StreamsOf<typeof suspensionDecider> = {
  stream: () => CHARTER_STREAM,
  context: (command, load, { actor, now }) => ({
    membership: load(membership, memberStream(actor)),
    represented: command instanceof SuspendClause ? loadRepresentedParties(actor, load, now) : [],
  }),
};

@CommandHandler(SuspendClause)
export class SuspendClauseHandler extends DeciderHandler(suspensionDecider, SuspendClause, suspensionStreams) {}

export const serviceCommands = [handles(suspensionDecider, [EndSuspension], suspensionStreams)];
