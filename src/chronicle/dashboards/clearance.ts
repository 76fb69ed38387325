// Which figures a reader may see.
import type { Publicity } from '#community';
import { maySee, seesAllDecisions, type Viewer } from '#kernel';

export interface Clearance {
  /** Every figure, also by party. Members, auditors and access keys have it. */
  readonly everything: boolean;
  /** The measures of `/totals`, but never by party. */
  readonly totals: boolean;
  /** Proposals and votes. Protocols that have been in force are always public. */
  readonly decisions: boolean;
}

/** @param publicity what today's charter releases. It applies to the past too. */
export function clearanceOf(viewer: Viewer, publicity: Publicity): Clearance {
  const everything = maySee(viewer, ['community']) || viewer.accessKey !== undefined;
  return { everything, totals: everything || publicity.totals, decisions: everything || seesAllDecisions(viewer) };
}
