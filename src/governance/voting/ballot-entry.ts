// Finds a voter's ballot in the log, for a receipt.
import type { LogReader } from '#event-log';
import { ballotEvents, ballotStream } from './ballot.events.ts';

const CAST = new Set([ballotEvents.BallotCast.wire, ...Object.keys(ballotEvents.BallotCast.upcasters ?? {})]);

/** The log position of the voter's latest ballot on a proposal, at or before `upTo`. */
export const findBallotPosition = (
  log: Pick<LogReader, 'readStream'>,
  proposal: string,
  voter: string,
  upTo: number,
): number | undefined =>
  log.readStream(ballotStream(proposal, voter), { upTo }).findLast((entry) => !entry.void && CAST.has(entry.type))
    ?.position;
