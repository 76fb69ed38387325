import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { membership, memberStream } from '../directory/membership.ts';
import { FileEvidence } from './evidence.commands.ts';
import { evidenceDecider, evidenceStream } from './evidence.ts';

@CommandHandler(FileEvidence)
export class FileEvidenceHandler extends DeciderHandler(evidenceDecider, FileEvidence, {
  stream: ({ hash }) => evidenceStream(hash),
  context: (_, load, { actor }) => ({ membership: load(membership, memberStream(actor)) }),
}) {}
