// Who decides: the members, or their council.

export const BODIES = ['members', 'council'] as const;
/** Who decides a proposal. */
export type Body = (typeof BODIES)[number];

/** How events store it. */
export interface ByCouncil {
  /** Set if the council decided it, and not the members. */
  readonly council?: true;
}

/** Anything that belongs to one of the bodies. Texts say so in `decidedBy`, and votes and meetings in `council`. */
export interface Decided {
  readonly decidedBy?: Body;
  readonly council?: boolean;
}

export const isForCouncil = ({ decidedBy, council }: Decided): boolean => decidedBy === 'council' || council === true;

export const bodyOf = (decided: Decided): Body => (isForCouncil(decided) ? 'council' : 'members');

export const councilFlagOf = (decided: Decided): ByCouncil => (isForCouncil(decided) ? { council: true } : {});
