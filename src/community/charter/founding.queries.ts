// What may be read of a founding: how many founders there are to be, who of them is here, and who has agreed.
import { invitationsShown, type CommunityTables, type InvitationShown } from '../directory/community.queries.ts';
import { FIRST_SEAT, SELF } from '../directory/community.view.ts';
import type { Viewer } from '#kernel';

export interface FoundingShown {
  /** How many founders the charter needs. */
  readonly seats: number;
  /** PersonIds of those who have accepted the charter. */
  readonly agreed: readonly string[];
  /** Whether who asks has a seat. */
  readonly isFounder: boolean;
  /** Whether who asks began it, and invites the others. */
  readonly isFirst: boolean;
  /** Invitations that nobody has accepted, for who issued them; for others none. */
  readonly open: readonly InvitationShown[];
}

/** undefined before the founding, and when it is over. */
export function foundingShown(tables: CommunityTables, viewer: Viewer): FoundingShown | undefined {
  const self = tables.community.get(SELF);
  if (self?.status !== 'forming') return undefined;
  const isFirst = viewer.person !== undefined && tables.seat.get(FIRST_SEAT)?.person === viewer.person;
  return {
    seats: tables.seat.count() + tables.invitation.count(),
    agreed: self.founders as readonly string[],
    isFounder: viewer.person !== undefined && tables.seat.count({ person: viewer.person }) > 0,
    isFirst,
    open: isFirst ? invitationsShown(tables, viewer, { limit: 100 }).rows : [],
  };
}
