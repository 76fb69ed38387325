// Which figures a reader may see.
import { hasPrivatePast, isDecisionPublic, maySee, seesAllDecisions, type Viewer } from '#kernel';

export interface Clearance {
  /** Every figure, also by party. Members, auditors and access keys have it. */
  readonly everything: boolean;
  /** Who holds or owns something. Members and auditors have it, but access keys do not. */
  readonly names: boolean;
  /** The public measures and the refusals, but never by party. */
  readonly totals: boolean;
  /** Every measure of material, and the shares and CO₂e that follow from them. */
  readonly outflows: boolean;
  /** Proposals and votes. Protocols that have been in force are always public. */
  readonly decisions: boolean;
  /** If decisions were opened up later: whether the figures and timelines may include a proposal. */
  readonly includes?: (proposal: string) => boolean;
}

export function clearanceOf(viewer: Viewer): Clearance {
  const names = maySee(viewer, ['community']);
  const everything = names || viewer.accessKey !== undefined;
  return {
    everything,
    names,
    totals: everything || viewer.totalsArePublic === true,
    outflows: everything || viewer.outflowsArePublic === true,
    decisions: everything || seesAllDecisions(viewer),
    ...(!everything &&
      hasPrivatePast(viewer) && { includes: (proposal: string) => isDecisionPublic(viewer, proposal) }),
  };
}
