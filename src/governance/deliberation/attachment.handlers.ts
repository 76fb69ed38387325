import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, evidenceStream, membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import type { StreamsOf } from '#runtime';
import { proposalStream } from '../proposal-state/proposal.ts';
import { AttachFile, RemoveAttachment } from './attachment.commands.ts';
import { attachmentDecider, filingFold } from './attachment.ts';

const streams: StreamsOf<typeof attachmentDecider> = {
  stream: ({ proposal }) => proposalStream(proposal),
  context: (command, load, { actor }) => ({
    charter: load(charter, CHARTER_STREAM),
    membership: load(membership, memberStream(actor)),
    filing: 'hash' in command ? load(filingFold, evidenceStream(command.hash)) : null,
  }),
};

@CommandHandler(AttachFile)
export class AttachFileHandler extends DeciderHandler(attachmentDecider, AttachFile, streams) {}

@CommandHandler(RemoveAttachment)
export class RemoveAttachmentHandler extends DeciderHandler(attachmentDecider, RemoveAttachment, streams) {}
