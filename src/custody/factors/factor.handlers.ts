// Command handlers for CO₂e factors.
import { CommandHandler } from '@nestjs/cqrs';
import { material, materialStream, membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import type { StreamsOf } from '#runtime';
import { RemoveCo2eFactor, SetCo2eFactor } from './factor.commands.ts';
import { factorStream } from './factor.events.ts';
import { factorDecider } from './factor.ts';

const factorStreams: StreamsOf<typeof factorDecider> = {
  stream: (command) => factorStream(command.material),
  context: (command, load, { actor }) => ({
    membership: load(membership, memberStream(actor)),
    material: load(material, materialStream(command.material)),
  }),
};

@CommandHandler(SetCo2eFactor)
export class SetCo2eFactorHandler extends DeciderHandler(factorDecider, SetCo2eFactor, factorStreams) {}

@CommandHandler(RemoveCo2eFactor)
export class RemoveCo2eFactorHandler extends DeciderHandler(factorDecider, RemoveCo2eFactor, factorStreams) {}
