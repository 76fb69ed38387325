// Command handlers for reviewing holdings after a protocol is enacted.
import { handles } from '#runtime';
import { ReviewEnactment } from './grandfathering.commands.ts';
import { loadEnactmentFindings } from './grandfathering.context.ts';
import { enactmentReviewDecider, reviewStream } from './grandfathering.ts';

export const serviceCommands = [
  handles(enactmentReviewDecider, [ReviewEnactment], {
    stream: ({ protocol, charterRevision }) => reviewStream(protocol, charterRevision),
    context: async (command, load, act) => ({ findings: await loadEnactmentFindings(command, load, act) }),
  }),
];
