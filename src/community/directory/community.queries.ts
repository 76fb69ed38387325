// Queries on the community's view. Those that take a viewer return only what the viewer may see.
import { stewardsNeededToAdmit } from '../charter/rules.ts';
import { maySee, type Duration, type Instant, type Viewer } from '#kernel';
import { mapPage, type ListOptions, type Page, type Read, type ReaderOf, type Row } from '#runtime';
import type { actsView } from '../people/acts.view.ts';
import type { communityTables } from './community.rows.ts';
import { SELF } from './community.view.ts';
import { qualifiesForRoll, type Admission, type FreezePoint, type MembershipState } from './membership.ts';
import type { Office } from '../charter/offices.ts';
import { type ProposedJoin, type FormerAffiliate, type PartyKind, type PartyStanding } from './party.ts';
import type { CommunitySeen } from './party-sight.ts';
import type { Purpose } from './person.ts';
import type { ProposedName } from './renaming.ts';
import { officeKey } from './office.ts';

export type CommunityTables = ReaderOf<typeof communityTables>;
export type ActsTables = ReaderOf<typeof actsView.tables>;
type Table = keyof CommunityTables;
/** A table's row, without the `key` and `since` that a read adds. */
type Cells<T extends Table> = Row<(typeof communityTables)[T]['columns']>;
export type CommunityRow<T extends Table> = Read<(typeof communityTables)[T]['columns']>;

/** Decrypts a text. Returns undefined if the person's key was destroyed. */
export type DecryptText = (sealed: string) => string | undefined;
export type Paging = Pick<ListOptions<never>, 'after' | 'limit' | 'order'>;

export type CommunityShown = Cells<'community'>;

export interface Term {
  readonly role: Office;
  readonly until: Instant;
}

interface Named {
  /** Null if the name was erased. */
  readonly name: string | null;
}

/** A person who holds a role. */
export type HolderShown = Cells<'role'> & Named & Pick<Cells<'term'>, 'endedAt'>;

export interface MemberShown extends Omit<Cells<'member'>, 'admissions' | 'onPaper'>, Named {
  readonly supportedBy: readonly string[];
  readonly stewardsNeeded: number | null;
  readonly person: string;
  /** The end dates of roles held for a fixed term. */
  readonly terms: readonly Term[];
}

export type RepresentativeShown = Omit<Cells<'representative'>, 'party'> & Named;

export interface PartyShown extends Omit<Cells<'party'>, 'formerly'> {
  readonly party: string;
  /** A new name that is waiting for a second steward. Shown only to members. */
  readonly proposedName?: ProposedName;
  /** Likewise, the party that this one would be joined to. */
  readonly proposedJoin?: ProposedJoin;
  /** Shown only to members and to the party itself. */
  readonly representatives?: readonly RepresentativeShown[];
}

export type InvitationShown = Cells<'invitation'> & { readonly invitation: string };

export interface ActShown {
  readonly position: number;
  readonly what: string;
  readonly stream: string;
  readonly at: Instant;
  readonly by: string;
  readonly onBehalfOf: string | null;
}

/** Returns undefined before the founding. Anyone may read this. */
export function readCommunity(tables: CommunityTables): CommunityShown | undefined {
  const row = tables.community.get(SELF);
  if (!row) return undefined;
  const { key: _, since: _since, ...shown } = row;
  return shown;
}

/** Whether a party is the community or one of its facilities. */
export function isOurPartyInView(people: CommunityTables): (id: string) => boolean {
  const community = readCommunity(people)?.community;
  return (id) => id === community || people.party.get(id)?.kind === 'facility';
}

/** A person's name. Null unless the viewer is a member, an auditor or that person. */
export function readPersonName(
  tables: CommunityTables,
  person: string,
  viewer: Viewer,
  open: DecryptText,
): string | null {
  if (!maySee(viewer, ['community', { person }])) return null;
  const sealed = tables.person.get(person)?.name;
  return sealed === undefined ? null : (open(sealed) ?? null);
}

/**
 * The name of a party, a person or the community itself, if the viewer may know it.
 * @param tables from `withPartiesSeenBy`, if the id can be a party's
 */
export function readAnyName(
  tables: CommunityTables,
  id: string,
  viewer: Viewer,
  open: DecryptText,
): string | undefined {
  const name = tables.party.get(id)?.name || readPersonName(tables, id, viewer, open);
  if (name !== null) return name;
  const self = tables.community.get(SELF);
  return self?.community === id ? self.name : undefined;
}

/**
 * The person's periods of membership, which decide which rolls they are on. Empty if they resigned or were never a
 * member.
 */
export const admissionsOf = (tables: Pick<CommunityTables, 'member'>, person: string): readonly Admission[] =>
  tables.member.get(person)?.admissions ?? [];

/**
 * Lists the people on a proposal's roll. The tables must be read as of the log position at which the proposal was
 * frozen.
 */
export function listRollAtFreeze(
  { member }: Pick<CommunityTables, 'member'>,
  freeze: FreezePoint,
  wait: Duration,
): string[] {
  const persons: string[] = [];
  for (const { key, admissions } of member.scan())
    if (admissions.some((one) => qualifiesForRoll(one, freeze, wait))) persons.push(key);
  return persons;
}

/** Where an application stands. Only the support of present stewards counts. */
export function readAdmission(tables: CommunityTables, applicant: string) {
  const stewards = listActiveHolders(tables, 'steward');
  const support = (tables.support.get(applicant)?.stewards ?? []).filter(({ by }) => stewards.includes(by));
  const supportedBy = support.map(({ by }) => by);
  const rules = tables.community.get(SELF)?.rules;
  const needed = rules ? stewardsNeededToAdmit(rules, stewards.length) : 1;
  return {
    supportedBy,
    needed,
    awaited: stewards.filter((one) => !supportedBy.includes(one)),
    missing: needed - support.length,
    /** Undefined until a steward has agreed. */
    asKeeper: support.length === 0 ? undefined : support.every(({ roles }) => roles.includes('keeper')),
  };
}

/** A steward who has agreed is asked again only if too few others are left. */
export function awaitsSteward(tables: CommunityTables, applicant: string, steward: string): boolean {
  const { supportedBy, missing } = readAdmission(tables, applicant);
  return !supportedBy.includes(steward) || missing <= 0;
}

/** A person's roles that have a fixed term, sorted by end date. */
function listTermsOfOffice(tables: CommunityTables, person: string): Term[] {
  const terms = [...tables.role.scan({ person })].flatMap(({ role, until }) =>
    until === null ? [] : [{ role, until }],
  );
  return terms.toSorted((a, b) => (a.until < b.until ? -1 : a.until > b.until ? 1 : a.role < b.role ? -1 : 1));
}

const createMemberMapper =
  (tables: CommunityTables, viewer: Viewer, open: DecryptText) =>
  (row: CommunityRow<'member'>): MemberShown => {
    const { key: person, status, roles, as, appliedAt, admittedAt, admittedBy, endedAt, gone, endsAt } = row;
    const name = readPersonName(tables, person, viewer, open);
    const admission = status === 'applied' ? readAdmission(tables, person) : undefined;
    return {
      person,
      name,
      terms: listTermsOfOffice(tables, person),
      supportedBy: admission?.supportedBy ?? [],
      stewardsNeeded: admission?.needed ?? null,
      appliedAt,
      admittedAt,
      admittedBy,
      endedAt,
      endsAt,
      status,
      roles,
      as,
      gone,
    };
  };

/** Members and auditors see everybody. Anyone else sees only their own membership. */
export function listMembers(
  tables: CommunityTables,
  viewer: Viewer,
  open: DecryptText,
  filter: Paging & { readonly status?: MembershipState },
): Page<MemberShown> {
  const show = createMemberMapper(tables, viewer, open);
  const { status, ...paging } = filter;
  if (maySee(viewer, ['community']))
    return mapPage(tables.member.list({ ...paging, ...(status === undefined ? {} : { where: { status } }) }), show);
  const own = viewer.person === undefined ? undefined : tables.member.get(viewer.person);
  return { rows: own && (status === undefined || own.status === status) ? [show(own)] : [] };
}

export function readMember(
  tables: CommunityTables,
  viewer: Viewer,
  open: DecryptText,
  person: string,
): MemberShown | undefined {
  const row = maySee(viewer, ['community', { person }]) ? tables.member.get(person) : undefined;
  return row && createMemberMapper(tables, viewer, open)(row);
}

/** The people who hold a role and are not suspended. */
export const listActiveHolders = (tables: Pick<CommunityTables, 'role'>, role: Office): string[] =>
  [...tables.role.scan({ role })].filter(({ resting }) => !resting).map(({ person }) => person);

const listRunningTerms = ({ role }: Pick<CommunityTables, 'role'>, now: Instant) =>
  [...role.scan({ role: 'steward' })].filter(({ until }) => until === null || now < until);

/** The stewards who would be on the roll of a council's vote. */
export const listCouncillors = (tables: Pick<CommunityTables, 'role'>, now: Instant): string[] =>
  listRunningTerms(tables, now).flatMap(({ resting, person }) => (resting ? [] : person));

/** Like `listCouncillors`, with those who are suspended. A vote that is under way still takes their ballots. */
export const listStewardsInOffice = (tables: Pick<CommunityTables, 'role'>, now: Instant): string[] =>
  listRunningTerms(tables, now).map(({ person }) => person);

/** Members and auditors see every role holder. Anyone else sees only their own roles. */
export function listRoleHolders(
  tables: CommunityTables,
  viewer: Viewer,
  open: DecryptText,
  filter: Paging & { readonly role?: Office; readonly person?: string; readonly withEnded?: boolean },
): Page<HolderShown> {
  const { role: asked, person: of, withEnded, ...paging } = filter;
  const own = maySee(viewer, ['community']) ? {} : { person: viewer.person ?? '' };
  const where = {
    ...(of === undefined ? {} : { person: of }),
    ...own,
    ...(asked === undefined ? {} : { role: asked }),
  };
  const options = { ...paging, ...(Object.keys(where).length > 0 ? { where } : {}) };
  const page = withEnded
    ? tables.term.list(options)
    : mapPage(tables.role.list(options), (row) => ({ ...row, endedAt: null }));
  return mapPage(page, ({ role, person, grantedAt, until, proposal, endedAt }) => ({
    role,
    person,
    name: readPersonName(tables, person, viewer, open),
    grantedAt,
    until,
    proposal,
    resting: endedAt === null && tables.role.require(officeKey(role, person)).resting,
    endedAt,
  }));
}

/** The outside party that somebody represents, or last did. Undefined if they were a member at that log position. */
export function findOutsidePartyOf(tables: CommunityTables, person: string, position = Infinity): string | undefined {
  const status = tables.member.getAt(person, position)?.status;
  return status === 'member' || status === 'suspended' ? undefined : tables.sentBy.get(person)?.party;
}

const createPartyMapper =
  (tables: CommunitySeen, viewer: Viewer, open: DecryptText) =>
  (row: CommunityRow<'party'>): PartyShown => {
    const { key: party, kind, name, registeredAt, standing, affiliates, formerNames, expelledBy, joinedTo } = row;
    const join = maySee(viewer, ['community']) ? tables.proposedJoin.get(party) : undefined;
    const proposed = maySee(viewer, ['community']) ? tables.proposedName.get(party) : undefined;
    const shown = {
      party,
      kind,
      name,
      registeredAt,
      standing,
      affiliates: affiliates.filter(tables.seesParty),
      formerNames,
      expelledBy,
      joinedTo,
      ...(join && { proposedJoin: { into: join.into, by: join.by } }),
      ...(proposed && { proposedName: { name: proposed.name, by: proposed.by } }),
    };
    if (!maySee(viewer, ['community', { party }])) return shown;
    const representatives = [...tables.representative.scan({ party })].map(({ person, scope, until }) => ({
      person,
      name: readPersonName(tables, person, viewer, open),
      scope,
      until,
    }));
    return { ...shown, representatives };
  };

/** Ids of the parties that share this party's quotas. */
export const affiliatesOf = ({ party }: Pick<CommunityTables, 'party'>, of: string): readonly string[] =>
  party.get(of)?.affiliates ?? [];

/** The id under which a party's figures count: its own, unless it was a double. */
export const countedAs = ({ party }: Pick<CommunityTables, 'party'>, id: string): string =>
  party.get(id)?.joinedTo ?? id;

/** The retired entries that were joined to this party. */
export const listDoubles = ({ party }: Pick<CommunityTables, 'party'>, of: string): CommunityRow<'party'>[] =>
  [...party.scan({ standing: 'retired' })].filter(({ joinedTo }) => joinedTo === of);

/** The party's former affiliates, each with the time it was removed. */
export const formerAffiliatesOf = ({ party }: CommunityTables, of: string): readonly FormerAffiliate[] =>
  party.get(of)?.formerly ?? [];

export function listParties(
  tables: CommunitySeen,
  viewer: Viewer,
  open: DecryptText,
  filter: Paging & { readonly kind?: PartyKind; readonly standing?: PartyStanding },
): Page<PartyShown> {
  const { kind, standing, ...paging } = filter;
  const where = { ...(kind === undefined ? {} : { kind }), ...(standing === undefined ? {} : { standing }) };
  return mapPage(
    tables.party.list({ ...paging, ...(Object.keys(where).length > 0 ? { where } : {}) }),
    createPartyMapper(tables, viewer, open),
  );
}

/** A party that a person represents. */
export interface AppointmentShown {
  readonly party: string;
  readonly name: string;
  readonly until: Instant;
}

/** The parties that a person currently represents. Shown only to members and to that person. */
export function listAppointments(
  { representative, party }: CommunityTables,
  viewer: Viewer,
  person: string,
  now: Instant,
): AppointmentShown[] {
  if (!maySee(viewer, ['community', { person }])) return [];
  return [...representative.scan({ person })]
    .filter(({ until }) => until > now)
    .map(({ party: of, until }) => ({ party: of, name: party.get(of)?.name ?? '', until }));
}

export function readParty(
  tables: CommunitySeen,
  viewer: Viewer,
  open: DecryptText,
  party: string,
): PartyShown | undefined {
  const row = tables.seesParty(party) ? tables.party.get(party) : undefined;
  return row && createPartyMapper(tables, viewer, open)(row);
}

function toInvitationShown(row: CommunityRow<'invitation'>): InvitationShown {
  const { key, purpose, party, issuedBy, issuedAt, expiresAt, several } = row;
  return { invitation: key, purpose, party, issuedBy, issuedAt, expiresAt, several };
}

/** Stewards and guardians see all open invitations. Anyone else sees only those they issued. */
export function listOpenInvitations(tables: CommunityTables, viewer: Viewer, paging: Paging): Page<InvitationShown> {
  if (maySee(viewer, [{ role: 'steward' }, { role: 'guardian' }]))
    return mapPage(tables.invitation.list(paging), toInvitationShown);
  if (viewer.person === undefined) return { rows: [] };
  return mapPage(tables.invitation.list({ ...paging, where: { issuedBy: viewer.person } }), toInvitationShown);
}

/**
 * Reads an open invitation, whoever the viewer is. Callers must not reveal who issued it unless the viewer also has the
 * invitation's code.
 */
export function readOpenInvitation({ invitation }: CommunityTables, id: string): InvitationShown | undefined {
  const row = invitation.get(id);
  return row && toInvitationShown(row);
}

/** The details of an open invitation that are shown to anyone who has its code. */
export interface InvitationPreview {
  /** The inviter's name, or null if it was erased. */
  readonly invitedBy: string | null;
  readonly purpose: Purpose;
  readonly party: string | null;
  readonly expiresAt: Instant;
}

/** Returns undefined unless the invitation is open. */
export function readInvitationPreview(
  { invitation, person }: CommunityTables,
  open: DecryptText,
  id: string,
): InvitationPreview | undefined {
  const row = invitation.get(id);
  if (!row) return undefined;
  const { purpose, party, issuedBy, expiresAt } = row;
  const name = person.get(issuedBy)?.name;
  return { invitedBy: name === undefined ? null : (open(name) ?? null), purpose, party, expiresAt };
}

/** Lists the actions taken by a person or on their behalf, newest first. */
export function listActsOfPerson(tables: ActsTables, person: string, paging: Omit<Paging, 'order'>): Page<ActShown> {
  return mapPage(
    tables.act.list({ ...paging, where: { person }, order: 'newest' }),
    ({ since, what, stream, at, actor, onBehalfOf }) => ({
      position: since,
      what,
      stream,
      at,
      by: actor,
      onBehalfOf,
    }),
  );
}

/** Whether somebody was a member and no longer is. A suspended member has not left. */
export const hasLeft = ({ member }: CommunityTables, person: string): boolean =>
  (member.get(person)?.endedAt ?? null) !== null;
