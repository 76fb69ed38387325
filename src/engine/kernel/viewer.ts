// Who is reading, and whether an event's audience includes them.
import type { Instant } from './clock.ts';
import type { Audience } from './event.ts';

/** The actor of the operator's commands. The operator is not a person in the community. */
export const OPERATOR = 'operator';

/**
 * member: votes · steward: admits proposals, convenes · keeper: moves material · guardian: vetoes · chronicler: tells ·
 * auditor: reads all · arbiter: settles disputes.
 */
export const ROLES = ['member', 'steward', 'keeper', 'guardian', 'chronicler', 'auditor', 'arbiter'] as const;
export type Role = (typeof ROLES)[number];

export interface Viewer {
  /** Absent = the public. */
  readonly person?: string;
  /** Known to this community by an accepted invitation. */
  readonly linked: boolean;
  readonly member: boolean;
  readonly roles: readonly Role[];
  /**
   * PartyIds that the person represents now, the community itself for a keeper among them. A member is also a party by its own
   * PersonId; that is not listed.
   */
  readonly parties: readonly string[];
  /** When the first of these terms ends: from then on the viewer is another one. Absent where none does. */
  readonly until?: Instant;
}

const includes = (viewer: Viewer, audience: Audience): boolean => {
  if (audience === 'public') return true;
  if (audience === 'community') return viewer.member;
  if ('role' in audience) return viewer.roles.includes(audience.role as Role);
  if ('party' in audience) return viewer.parties.includes(audience.party) || viewer.person === audience.party;
  return viewer.person === audience.person;
};

/** Auditors read everything. */
export const maySee = (viewer: Viewer, audience: readonly Audience[]): boolean =>
  viewer.roles.includes('auditor') || audience.some((one) => includes(viewer, one));
