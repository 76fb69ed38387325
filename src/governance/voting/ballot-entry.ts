// Where in the log a voter's ballot is: what a receipt refers to.
import type { LogReader } from '#event-log';
import { ballotEvents, ballotStream } from './ballot.ts';

const CAST = new Set([ballotEvents.BallotCast.wire, ...Object.keys(ballotEvents.BallotCast.upcasters ?? {})]);

/** Position of the last ballot that a voter cast on a proposal, as of a position. */
export const ballotEntry = (
  log: Pick<LogReader, 'readStream'>,
  proposal: string,
  voter: string,
  upTo: number,
): number | undefined =>
  log.readStream(ballotStream(proposal, voter), { upTo }).findLast((entry) => !entry.void && CAST.has(entry.type))
    ?.position;
