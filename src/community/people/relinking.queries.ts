// Queries on relinkings: who may see one, and who can confirm or stop it. The deciders still check every command.
import { maySee, type Instant, type Viewer } from '#kernel';
import { mapPage, takeMatching, type Page } from '#runtime';
import {
  listActiveHolders,
  readCommunity,
  type CommunityRow,
  type CommunityTables,
  type Paging,
} from '../directory/community.queries.ts';
import type { Somebody } from '../directory/viewer.ts';
import { confirmersOf, type Confirmers } from './relinking.ts';

export const listActiveStewards = (tables: CommunityTables): string[] => listActiveHolders(tables, 'steward');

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

type RelinkingRow = CommunityRow<'relinking'>;

export type RelinkingShown = Omit<RelinkingRow, 'key' | 'since' | 'letterHash' | 'letter'> & {
  readonly person: string;
};

function toRelinkingShown(row: RelinkingRow): RelinkingShown {
  const { key: person, movedBy, movedAt, expiresAt, claimedBy, identity, confirmedBy, effectiveAt } = row;
  return { person, movedBy, movedAt, expiresAt, claimedBy, identity, confirmedBy, effectiveAt };
}

export function relinkingOf({ relinking }: CommunityTables, person: string): RelinkingShown | null {
  const row = relinking.get(person);
  return row ? toRelinkingShown(row) : null;
}

/** Finds the relinking that an identity has claimed, so that its device can show the progress. */
export function findRelinkingClaimedBy({ relinking }: CommunityTables, identity: string): RelinkingShown | undefined {
  for (const row of relinking.scan()) if (row.claimedBy.includes(identity)) return toRelinkingShown(row);
  return undefined;
}

const mayReadRelinkings = (viewer: Viewer): boolean => maySee(viewer, [{ role: 'steward' }, { role: 'guardian' }]);

/**
 * Lists the relinkings of members who have lost all their devices. Relinkings by printed letter, which are for imported
 * members and far more numerous, are left out.
 */
export function listLostDeviceRelinkings(
  tables: CommunityTables,
  viewer: Viewer,
  limit: number,
): readonly RelinkingShown[] {
  return mayReadRelinkings(viewer)
    ? tables.relinking.list({ where: { letterHash: null }, limit }).rows.map(toRelinkingShown)
    : listRelinkings(tables, viewer, {}).rows;
}

/**
 * Lists the members who have used a letter or a link for their first sign-in, and are waiting for a steward to confirm
 * their identity.
 */
export function listClaimedFirstSignIns(
  tables: CommunityTables,
  { person, roles }: Somebody,
  now: Instant,
  limit: number,
): readonly RelinkingShown[] {
  if (!roles.includes('steward')) return [];
  const awaitsConfirmation = ({ key, identity, expiresAt, claimedBy }: RelinkingRow): boolean =>
    identity === null && expiresAt > now && key !== person && claimedBy.length > 0 && awaitsFirstIdentity(tables, key);
  return takeMatching(tables.relinking.scan(), limit, awaitsConfirmation).map(toRelinkingShown);
}

/** Stewards and guardians see all relinkings in progress. Anyone else sees only their own. */
export function listRelinkings(tables: CommunityTables, viewer: Viewer, paging: Paging): Page<RelinkingShown> {
  if (mayReadRelinkings(viewer)) return mapPage(tables.relinking.list(paging), toRelinkingShown);
  const own = viewer.person === undefined ? null : relinkingOf(tables, viewer.person);
  return { rows: own ? [own] : [] };
}
