// What the community may show the public, besides its rules. Where material is stored is never shown.
export interface Publicity {
  /** Quantities added up over the community or a period. */
  readonly totals: boolean;
  /** With `totals`: where the material went, losses included, and the shares and CO₂e that follow from that. */
  readonly outflows?: boolean;
  /** The names of outside parties, such as a company that was refused. */
  readonly names: boolean;
  /** Pictures, sound and film. */
  readonly pictures: boolean;
}

export const NOTHING_PUBLIC: Publicity = { totals: false, names: false, pictures: false };

/**
 * Returns the community's publicity rule, given `visit.community` or the charter's state. By default, nothing is
 * published.
 */
export const publicityOf = (community: { readonly rules: { readonly publicity?: Publicity } } | undefined): Publicity =>
  community?.rules.publicity ?? NOTHING_PUBLIC;

export const areOutflowsPublic = ({ totals, outflows = false }: Publicity): boolean => totals && outflows;

/** Whether anybody may read new proposals, votes and sessions. Only if the charter says so. */
export const decisionsArePublic = ({ privateDecisions }: { readonly privateDecisions?: boolean }): boolean =>
  privateDecisions === false;

/** The audience of an event about an admitted proposal. It depends on `privateDecisions`. */
export const proposalReaders = ({ proposal }: { readonly proposal: string }) => [{ decision: proposal }] as const;
