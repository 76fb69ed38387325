// Query for a founding in progress: how many founders are needed, who has joined and who has accepted the charter.
import { listOpenInvitations, type CommunityTables, type InvitationShown } from '../directory/community.queries.ts';
import { FIRST_SEAT, SELF } from '../directory/community.view.ts';
import type { Viewer } from '#kernel';

export interface FoundingShown {
  /** How many founders the charter needs. */
  readonly seats: number;
  /** Ids of the people who have accepted the charter. */
  readonly agreed: readonly string[];
  /** Whether the viewer is one of the founders. */
  readonly isFounder: boolean;
  /** Whether the viewer is the first founder, who invites the others. */
  readonly isFirst: boolean;
  /** Invitations that nobody has accepted yet. Empty unless the viewer is the first founder. */
  readonly open: readonly InvitationShown[];
}

/** Returns undefined unless the community is still forming. */
export function readFoundingProgress(tables: CommunityTables, viewer: Viewer): FoundingShown | undefined {
  const self = tables.community.get(SELF);
  if (self?.status !== 'forming') return undefined;
  const isFirst = viewer.person !== undefined && tables.seat.get(FIRST_SEAT)?.person === viewer.person;
  return {
    seats: tables.seat.count() + tables.invitation.count(),
    agreed: self.founders,
    isFounder: viewer.person !== undefined && tables.seat.count({ person: viewer.person }) > 0,
    isFirst,
    open: isFirst ? listOpenInvitations(tables, viewer, { limit: 100 }).rows : [],
  };
}
