// Works out which actions a viewer can take on a member. This only decides which forms are shown. The deciders still
// check every command.
import type { Viewer, Instant } from '#kernel';
import { awaitsSteward, type CommunityTables } from '../directory/community.queries.ts';
import type { MembershipState } from '../directory/membership.ts';
import { officeKey } from '../directory/office.ts';
import type { MotionShown, StrikingShown, SuspensionShown } from './standing.queries.ts';
import { BY_VOTE_ONLY } from './suspending.ts';

export interface AvailableMemberActions {
  /** Admit or refuse the applicant. */
  readonly admit: boolean;
  /** Propose a vote to grant or recall a role, or to expel the member. */
  readonly propose: boolean;
  /** Propose a suspension, which another steward must confirm. */
  readonly suspend: boolean;
  /** Propose striking the member off, because they are gone or were entered twice. */
  readonly strike: boolean;
  readonly confirmStriking: boolean;
  readonly stopStriking: boolean;
  /** Restore access for a member who has lost every device. */
  readonly relink: boolean;
}

const BELONGING: readonly MembershipState[] = ['member', 'suspended'];

/** Whether the viewer can restore access for a member, or for somebody from an outside party. */
export function mayRelink(tables: CommunityTables, { person: actor, roles }: Viewer, person: string): boolean {
  const belongs = BELONGING.some((status) => status === tables.member.get(person)?.status);
  const actsFromOutside = tables.representative.count({ person }) > 0 || tables.role.get(officeKey('auditor', person));
  const isUnderWay = (tables.relinking.get(person)?.identity ?? null) !== null;
  return roles.includes('steward') && actor !== person && Boolean(belongs || actsFromOutside) && !isUnderWay;
}

export function availableMemberActions(
  tables: CommunityTables,
  viewer: Viewer,
  person: string,
  striking: StrikingShown | undefined,
): AvailableMemberActions {
  const { person: actor, member, roles } = viewer;
  const row = tables.member.get(person);
  const isSteward = roles.includes('steward');
  const isOthers = actor !== person;
  const belongs = row !== undefined && BELONGING.includes(row.status);
  const holds = row?.roles ?? [];
  const isConfirmed = striking?.endsAt != null;
  return {
    admit: isSteward && isOthers && row?.status === 'applied' && awaitsSteward(tables, person, actor ?? ''),
    propose: member && belongs,
    suspend:
      isSteward &&
      isOthers &&
      row?.status === 'member' &&
      !BY_VOTE_ONLY.some((role) => holds.includes(role)) &&
      tables.suspension.get(person) === undefined,
    strike: isSteward && isOthers && belongs && !striking,
    confirmStriking: isSteward && isOthers && striking !== undefined && !isConfirmed && striking.by !== actor,
    stopStriking: striking !== undefined && (isSteward || !isOthers),
    relink: mayRelink(tables, viewer, person),
  };
}

/** Whether the viewer can confirm a suspension that another steward proposed. */
export const mayConfirmSuspension = (
  { person: actor, roles }: Viewer,
  { person }: Pick<SuspensionShown, 'person'>,
  { by, nextUntil }: MotionShown,
  now: Instant,
): boolean => roles.includes('steward') && actor !== person && actor !== by && now < nextUntil;

export interface AvailableSuspensionActions {
  readonly lift: boolean;
  readonly judge: boolean;
  readonly appeal: boolean;
}

export function availableSuspensionActions(
  { person: actor = '', roles, member }: Viewer,
  { person, state, by, lot, opinions, nextUntil }: SuspensionShown,
  now: Instant,
): AvailableSuspensionActions {
  const isInTime = nextUntil !== null && now < nextUntil;
  return {
    lift: state !== 'moved' && roles.includes('steward') && by.includes(actor),
    judge:
      state === 'appealed' &&
      isInTime &&
      member &&
      (lot?.judges.includes(actor) ?? false) &&
      !opinions.some(({ judge }) => judge === actor),
    appeal: state === 'suspended' && isInTime && actor === person,
  };
}
