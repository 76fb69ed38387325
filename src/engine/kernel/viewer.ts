// Who is reading, and whether an event's audience includes them.
import type { Instant } from './clock.ts';
import type { Audience } from './event.ts';

/** The actor of the operator's commands. The operator is not a person in the community. */
export const OPERATOR = 'operator';

/**
 * Members vote, stewards admit proposals and convene sessions, keepers move material, guardians veto, chroniclers
 * publish stories, auditors read everything, and arbiters settle disputes.
 */
export const ROLES = ['member', 'steward', 'keeper', 'guardian', 'chronicler', 'auditor', 'arbiter'] as const;
export type Role = (typeof ROLES)[number];

/** A screen link opens the wall, a read key reads the figures, and a device's key raises the alarm. */
export const ACCESS_KEY_KINDS = ['screen', 'read', 'device'] as const;
export type AccessKeyKind = (typeof ACCESS_KEY_KINDS)[number];

/** How the secret of an access key starts, which tells it from a person's token. */
export const ACCESS_KEY_PREFIX = 'key_';

export interface Viewer {
  /** Omitted for an anonymous visitor. */
  readonly person?: string;
  /** Whether the person has accepted an invitation to this community. */
  readonly linked: boolean;
  readonly member: boolean;
  readonly roles: readonly Role[];
  /**
   * The ids of the parties that the person currently represents. For a keeper, this includes the community itself.
   * Every member also counts as a party of their own, under their person id, but that id is not in this list.
   */
  readonly parties: readonly string[];
  /** When the first of these roles or mandates expires, if any does. The viewer must then be worked out again. */
  readonly until?: Instant;
  /** Set if the reader is not a person, but a screen link or a read key of the community. */
  readonly accessKey?: AccessKeyKind;
  /** Whether today's charter lets everybody read decisions. It applies to reads of the past too. */
  readonly decisionsArePublic?: boolean;
  /** If decisions have not always been public, the log position since which they are. */
  readonly decisionsOpenedAt?: number;
  /** Whether today's charter lets everybody read totals. It applies to the past too. */
  readonly totalsArePublic?: boolean;
  /** Likewise, whether the totals include where material went. */
  readonly outflowsArePublic?: boolean;
  /** Whether a proposal, a session or a part of its minutes stays with the members although decisions are public. */
  readonly isKeptToMembers?: (decision: string, part?: string) => boolean;
  /** For a non-member: whether they are on a proposal's roll, or its subject. */
  readonly isInvolvedIn?: (proposal: string) => boolean;
}

/** Whether the viewer reads what members read. An auditor does, even one from outside. To act, ask for `member`. */
export const readsCommunity = ({ member, roles }: Viewer): boolean => member || roles.includes('auditor');

/** For a query behind a route that is open to access keys. The route must still leave out people and places. */
export const withMembersSight = (viewer: Viewer): Viewer => (viewer.accessKey ? { ...viewer, member: true } : viewer);

/** Whether the viewer is offered lists of decisions. Each row must still pass `seesDecision`. */
export const seesAllDecisions = (viewer: Viewer): boolean =>
  readsCommunity(viewer) || viewer.decisionsArePublic === true;

/** Whether anybody may read a proposal, a session or a part of its minutes, whoever the viewer is. */
export const isDecisionPublic = (viewer: Viewer, id: string, part?: string): boolean =>
  viewer.decisionsArePublic === true && !viewer.isKeptToMembers?.(id, part);

export const seesDecision = (viewer: Viewer, id: string, part?: string): boolean =>
  readsCommunity(viewer) || isDecisionPublic(viewer, id, part) || viewer.isInvolvedIn?.(id) === true;

/** Whether decisions are public, but the earlier ones are closed to this viewer. */
export const hasPrivatePast = (viewer: Viewer): boolean =>
  viewer.decisionsOpenedAt !== undefined && !readsCommunity(viewer);

const isInAudience = (viewer: Viewer, audience: Audience): boolean => {
  if (audience === 'public') return true;
  if (audience === 'community') return viewer.member;
  if ('decision' in audience) return seesDecision(viewer, audience.decision, audience.part);
  if ('role' in audience) return viewer.roles.includes(audience.role as Role);
  if ('party' in audience) return viewer.parties.includes(audience.party) || viewer.person === audience.party;
  return viewer.person === audience.person;
};

/** Whether the viewer belongs to any of the audiences. Auditors may see everything. */
export const maySee = (viewer: Viewer, audience: readonly Audience[]): boolean =>
  viewer.roles.includes('auditor') || audience.some((one) => isInAudience(viewer, one));

/** The English article before a list of roles. */
export const articleFor = ([first]: readonly string[]): string => (/^[aeiou]/.test(first ?? '') ? 'an' : 'a');
