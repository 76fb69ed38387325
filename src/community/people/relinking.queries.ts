// Works out who can confirm a relinking, and what members may know of one. The deciders still check every command.
import type { Instant, Viewer } from '#kernel';
import { readCommunity, type CommunityTables } from '../directory/community.queries.ts';
import type { Somebody } from '../directory/viewer.ts';
import { takeMatching, toRelinkingShown, type RelinkingShown } from '../membership/standing.queries.ts';
import { confirmersOf, type Confirmers } from './relinking.ts';

export const listActiveStewards = ({ role }: CommunityTables): string[] =>
  [...role.scan({ role: 'steward' })].filter(({ resting }) => !resting).map(({ person }) => person);

/** Whether the person came by a register and has never signed in. */
export const awaitsFirstIdentity = ({ member }: CommunityTables, person: string): boolean =>
  member.get(person)?.onPaper === true;

export const findConfirmers = (
  tables: CommunityTables,
  { person, movedBy }: Pick<RelinkingShown, 'person' | 'movedBy'>,
): Confirmers =>
  confirmersOf(
    { person, movedBy, isFirst: awaitsFirstIdentity(tables, person) },
    { rules: readCommunity(tables)?.rules, stewards: listActiveStewards(tables) },
  );

/** A suspended or expelled person cannot stop their own relinking, because their old device may be a thief's. */
export const mayStopOwnRelinking = ({ member }: CommunityTables, person: string): boolean =>
  !['suspended', 'expelled'].includes(member.get(person)?.status ?? '');

export interface AvailableRelinkingActions {
  /** Show the person's relinking link again. */
  readonly show: boolean;
  /** Make a new link, because the last one has expired. */
  readonly renew: boolean;
  /** Confirm which of the claiming identities is the person. */
  readonly confirm: boolean;
  readonly stop: boolean;
}

export function availableRelinkingActions(
  tables: CommunityTables,
  { person: actor, roles, member }: Viewer,
  relinking: RelinkingShown,
  now: Instant,
): AvailableRelinkingActions {
  const { person, movedBy, expiresAt, claimedBy, identity } = relinking;
  const isSteward = roles.includes('steward');
  const isOpen = identity === null && now < expiresAt;
  const awaitsSecond = isOpen && claimedBy.length > 0 && movedBy !== actor && person !== actor;
  return {
    show: isSteward && isOpen && movedBy === actor,
    renew: isSteward && identity === null && !isOpen && person !== actor,
    confirm: awaitsSecond && (isSteward || (member && findConfirmers(tables, relinking).isAnyMember)),
    stop: isSteward || (person === actor && mayStopOwnRelinking(tables, person)),
  };
}

/** Lists the people whose new identity the viewer can confirm. */
export function listRelinkingsAwaiting(
  tables: CommunityTables,
  viewer: Somebody,
  now: Instant,
  limit: number,
): string[] {
  // Only stewards confirm a letter, and there can be one for everybody in town.
  const rows = viewer.roles.includes('steward') ? tables.relinking.scan() : tables.relinking.scan({ letterHash: null });
  return takeMatching(
    rows,
    limit,
    (row) => availableRelinkingActions(tables, viewer, toRelinkingShown(row), now).confirm,
  ).map(({ key }) => key);
}

/** What every member may know while a confirmed relinking can still be stopped. */
export interface AnnouncedRelinking {
  readonly person: string;
  /** The steward who started it, and whoever confirmed it. */
  readonly vouchedBy: readonly string[];
  readonly effectiveAt: Instant;
}

/** Undefined until the relinking is confirmed. */
export const announcementOf = ({
  person,
  movedBy,
  confirmedBy,
  effectiveAt,
}: RelinkingShown): AnnouncedRelinking | undefined =>
  confirmedBy === null || effectiveAt === null ? undefined : { person, vouchedBy: [movedBy, confirmedBy], effectiveAt };

/** Lists the confirmed relinkings of people other than the viewer. Members see them if the charter sets `recovery`. */
export function listAnnouncedRelinkings(tables: CommunityTables, viewer: Viewer, limit: number): AnnouncedRelinking[] {
  if (!viewer.member || readCommunity(tables)?.rules.recovery === undefined) return [];
  return takeMatching(
    tables.relinking.scan({ letterHash: null }),
    limit,
    ({ key, effectiveAt }) => effectiveAt !== null && key !== viewer.person && !awaitsFirstIdentity(tables, key),
  ).flatMap((row) => announcementOf(toRelinkingShown(row)) ?? []);
}

/** When the voter's new sign-in took over, if that fixed their earlier ballots. */
export const ballotsFixedAtOf = ({ ballotsFixed }: CommunityTables, voter: string | undefined): Instant | undefined =>
  voter === undefined ? undefined : ballotsFixed.get(voter)?.at;

export const isBallotFixed = (castAt: Instant | null | undefined, fixedAt: Instant | undefined): boolean =>
  typeof castAt === 'string' && fixedAt !== undefined && castAt < fixedAt;
