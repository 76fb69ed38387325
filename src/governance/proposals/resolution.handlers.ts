// Command handlers for marking a resolution as done, and taking that back.
import { CommandHandler } from '@nestjs/cqrs';
import { CHARTER_STREAM, membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import type { StreamsOf } from '#runtime';
import { MarkResolutionDone, ReopenResolution } from './resolution.commands.ts';
import { resolutionDecider } from './resolution.decider.ts';

const streams: StreamsOf<typeof resolutionDecider> = {
  stream: () => CHARTER_STREAM,
  context: (_, load, { actor }) => ({ membership: load(membership, memberStream(actor)) }),
};

@CommandHandler(MarkResolutionDone)
export class MarkResolutionDoneHandler extends DeciderHandler(resolutionDecider, MarkResolutionDone, streams) {}

@CommandHandler(ReopenResolution)
export class ReopenResolutionHandler extends DeciderHandler(resolutionDecider, ReopenResolution, streams) {}
