import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { handles } from '#runtime';
import { membership, memberStream } from '../directory/membership.ts';
import { DeleteEvidence, FileEvidence } from './evidence.commands.ts';
import { evidenceDecider, evidenceDeletionDecider, evidenceStream } from './evidence.ts';

@CommandHandler(FileEvidence)
export class FileEvidenceHandler extends DeciderHandler(evidenceDecider, FileEvidence, {
  stream: ({ hash }) => evidenceStream(hash),
  context: (_, load, { actor }) => ({ membership: load(membership, memberStream(actor)) }),
}) {}

export const serviceCommands = [
  handles(evidenceDeletionDecider, [DeleteEvidence], { stream: ({ hash }) => evidenceStream(hash) }),
];
