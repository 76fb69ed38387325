// Which figures a reader may see.
import { maySee, seesAllDecisions, type Viewer } from '#kernel';

export interface Clearance {
  /** Every figure, also by party. Members, auditors and access keys have it. */
  readonly everything: boolean;
  /** The measures of `/totals`, but never by party. */
  readonly totals: boolean;
  /** Proposals and votes. Protocols that have been in force are always public. */
  readonly decisions: boolean;
}

export function clearanceOf(viewer: Viewer): Clearance {
  const everything = maySee(viewer, ['community']) || viewer.accessKey !== undefined;
  return {
    everything,
    totals: everything || viewer.totalsArePublic === true,
    decisions: everything || seesAllDecisions(viewer),
  };
}
