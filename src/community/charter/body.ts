// Who decides: the members, or their council.

export const BODIES = ['members', 'council'] as const;
/** Who decides a proposal. */
export type Body = (typeof BODIES)[number];

export interface ByCouncil {
  /** Set if the council decided it, and not the members. */
  readonly council?: true;
}

/** A text, or a row. */
export interface Decided {
  readonly decidedBy?: Body;
}

export const isForCouncil = ({ decidedBy }: Decided): boolean => decidedBy === 'council';

export const bodyOf = ({ council }: { readonly council?: boolean }): Body => (council ? 'council' : 'members');

export const councilFlagOf = (decided: Decided): ByCouncil => (isForCouncil(decided) ? { council: true } : {});
