// What may be read of the community, by whom.
import { maySee, type Duration, type Instant, type Role, type Viewer } from '#kernel';
import type { ListOptions, Page, ReaderOf, View } from '#runtime';
import type { actsView } from '../people/acts.view.ts';
import { SELF, type communityView } from './community.view.ts';
import type { Gone } from '../membership/member-suspension.ts';
import {
  standsOnRoll,
  type Admission,
  type FreezePoint,
  type MembershipState,
  type Office,
} from '../membership/membership.ts';
import type { Former, PartyKind, PartyStanding, Scope } from '../parties/party.ts';
import type { Purpose } from '../people/person.ts';
import type { ProposedName } from '../charter/renaming.ts';
import type { Rules } from '../charter/rules.ts';
import { eachShown } from './visible-page.ts';

type TablesOf<V> = V extends View<infer T> ? ReaderOf<T> : never;
export type CommunityTables = TablesOf<typeof communityView>;
export type ActsTables = TablesOf<typeof actsView>;
type Row<T extends keyof CommunityTables> = NonNullable<ReturnType<CommunityTables[T]['get']>>;

/** Opens a sealed text; undefined when the person's key was destroyed. */
export type Open = (sealed: string) => string | undefined;
export type Paging = Pick<ListOptions<never>, 'after' | 'limit' | 'order'>;

export interface CommunityShown {
  readonly community: string;
  readonly name: string;
  readonly timeZone: string;
  readonly language: string;
  readonly charterText: string;
  readonly status: 'forming' | 'in-force';
  /** PersonIds of those who have accepted the charter. */
  readonly founders: readonly string[];
  readonly rules: Rules;
  readonly charterRevision: number;
  readonly foundedAt: Instant;
  readonly inForceSince: Instant | null;
}

export interface Term {
  readonly role: Office;
  readonly until: Instant;
}

/** Who holds a role. */
export interface HolderShown {
  readonly role: Office;
  readonly person: string;
  /** null when it was erased. */
  readonly name: string | null;
  readonly grantedAt: Instant;
  /** null: until another decision. */
  readonly until: Instant | null;
  /** ProposalId of the vote that granted it; null for founders, and for who was admitted with it. */
  readonly proposal: string | null;
  /** While who holds it is suspended. */
  readonly resting: boolean;
}

export interface MemberShown {
  readonly person: string;
  /** null when it was erased. */
  readonly name: string | null;
  readonly status: MembershipState;
  /** Of who is suspended they rest. */
  readonly roles: readonly Role[];
  /** When the terms of roles end that are held for a time. */
  readonly terms: readonly Term[];
  readonly as: 'founder' | 'admitted' | null;
  readonly appliedAt: Instant | null;
  readonly admittedAt: Instant | null;
  readonly admittedBy: string | null;
  readonly endedAt: Instant | null;
  /** Why two stewards say that the person is gone, and when the membership ends by that. */
  readonly gone: Gone | null;
  readonly endsAt: Instant | null;
}

export interface RepresentativeShown {
  readonly person: string;
  readonly name: string | null;
  readonly scope: readonly Scope[];
  readonly until: Instant;
}

export interface PartyShown {
  readonly party: string;
  readonly kind: PartyKind;
  readonly name: string;
  /** Oldest first. */
  readonly formerNames: readonly string[];
  /** For members, while a new name waits for a second steward. */
  readonly proposedName?: ProposedName;
  readonly registeredAt: Instant;
  readonly standing: PartyStanding;
  /** PartyIds that take together with it. */
  readonly affiliates: readonly string[];
  /** For members and for the party itself. */
  readonly representatives?: readonly RepresentativeShown[];
}

export interface InvitationShown {
  readonly invitation: string;
  readonly purpose: Purpose;
  readonly party: string | null;
  readonly issuedBy: string;
  readonly issuedAt: Instant;
  readonly expiresAt: Instant;
  /** For a poster: accepted by many, and open all the same. */
  readonly several: boolean;
}

export interface ActShown {
  readonly position: number;
  readonly what: string;
  readonly stream: string;
  readonly at: Instant;
  readonly by: string;
  readonly onBehalfOf: string | null;
}

/** Public. undefined before the founding. */
export function communityShown(tables: CommunityTables): CommunityShown | undefined {
  const row = tables.community.get(SELF);
  if (!row) return undefined;
  const { key: _, since: _since, ...shown } = row;
  return shown as unknown as CommunityShown;
}

/** A person's name for who may know it: members, auditors, and the person. */
export function nameOf(tables: CommunityTables, person: string, viewer: Viewer, open: Open): string | null {
  if (!maySee(viewer, ['community', { person }])) return null;
  const sealed = tables.person.get(person)?.name;
  return sealed === undefined ? null : (open(sealed) ?? null);
}

/** The name of a party, a person or the community itself, if the viewer may know it. */
export function nameOfAnybody(tables: CommunityTables, id: string, viewer: Viewer, open: Open): string | undefined {
  const name = tables.party.get(id)?.name ?? nameOf(tables, id, viewer, open);
  if (name !== null) return name;
  const self = tables.community.get(SELF);
  return self?.community === id ? self.name : undefined;
}

/** The admissions on which somebody's place on rolls rests; none of who has left, or never was a member. */
export const admissionsOf = (tables: Pick<CommunityTables, 'member'>, person: string): readonly Admission[] =>
  (tables.member.get(person)?.admissions ?? []) as readonly Admission[];

/** Persons on the roll of a freeze, from the view as of the freeze's own position. */
export function rollIn({ member }: Pick<CommunityTables, 'member'>, freeze: FreezePoint, wait: Duration): string[] {
  const persons: string[] = [];
  for (const { key, admissions } of member.scan())
    if ((admissions as readonly Admission[]).some((one) => standsOnRoll(one, freeze, wait))) persons.push(key);
  return persons;
}

/** A person's terms, the one that ends first before the others. */
export function termsHeld(tables: CommunityTables, person: string): Term[] {
  const held = [...tables.role.scan({ person })] as { readonly role: string; readonly until: Instant | null }[];
  const terms = held.flatMap(({ role, until }) => (until === null ? [] : [{ role: role as Office, until }]));
  return terms.toSorted((a, b) => (a.until < b.until ? -1 : a.until > b.until ? 1 : a.role < b.role ? -1 : 1));
}

const showMember =
  (tables: CommunityTables, viewer: Viewer, open: Open) =>
  (row: Row<'member'>): MemberShown => {
    const { key: person, status, roles, as, appliedAt, admittedAt, admittedBy, endedAt, gone, endsAt } = row;
    const name = nameOf(tables, person, viewer, open);
    return {
      person,
      name,
      terms: termsHeld(tables, person),
      appliedAt,
      admittedAt,
      admittedBy,
      endedAt,
      endsAt,
      ...({ status, roles, as, gone } as Pick<MemberShown, 'status' | 'roles' | 'as' | 'gone'>),
    };
  };

/** Members and auditors see all; others their own membership, if they have one. */
export function membersShown(
  tables: CommunityTables,
  viewer: Viewer,
  open: Open,
  filter: Paging & { readonly status?: string },
): Page<MemberShown> {
  const show = showMember(tables, viewer, open);
  const { status, ...paging } = filter;
  if (maySee(viewer, ['community']))
    return eachShown(tables.member.list({ ...paging, ...(status === undefined ? {} : { where: { status } }) }), show);
  const own = viewer.person === undefined ? undefined : tables.member.get(viewer.person);
  return { rows: own && (status === undefined || own.status === status) ? [show(own)] : [] };
}

export function memberShown(
  tables: CommunityTables,
  viewer: Viewer,
  open: Open,
  person: string,
): MemberShown | undefined {
  const row = maySee(viewer, ['community', { person }]) ? tables.member.get(person) : undefined;
  return row && showMember(tables, viewer, open)(row);
}

/** Roles with their holders: all for members and auditors, for others the own ones. */
export function rolesShown(
  tables: CommunityTables,
  viewer: Viewer,
  open: Open,
  filter: Paging & { readonly role?: string; readonly person?: string },
): Page<HolderShown> {
  const { role: asked, person: of, ...paging } = filter;
  const own = maySee(viewer, ['community']) ? {} : { person: viewer.person ?? '' };
  const where = {
    ...(of === undefined ? {} : { person: of }),
    ...own,
    ...(asked === undefined ? {} : { role: asked }),
  };
  return eachShown(
    tables.role.list({ ...paging, ...(Object.keys(where).length > 0 ? { where } : {}) }),
    ({ role, person, grantedAt, until, proposal, resting }) => ({
      role: role as Office,
      person,
      name: nameOf(tables, person, viewer, open),
      grantedAt,
      until,
      proposal,
      resting,
    }),
  );
}

const showParty =
  (tables: CommunityTables, viewer: Viewer, open: Open) =>
  (row: Row<'party'>): PartyShown => {
    const { key: party, kind, name, registeredAt, standing, affiliates, formerNames } = row;
    const proposed = maySee(viewer, ['community']) ? tables.proposedName.get(party) : undefined;
    const shown = {
      party,
      kind: kind as PartyKind,
      name,
      registeredAt,
      standing: standing as PartyStanding,
      affiliates: affiliates as readonly string[],
      formerNames: formerNames as readonly string[],
      ...(proposed && { proposedName: { name: proposed.name, by: proposed.by } }),
    };
    if (!maySee(viewer, ['community', { party }])) return shown;
    const representatives = [...tables.representative.scan({ party })].map(({ person, scope, until }) => ({
      person,
      name: nameOf(tables, person, viewer, open),
      scope: scope as readonly Scope[],
      until,
    }));
    return { ...shown, representatives };
  };

/** PartyIds that take together with a party. */
export const affiliatesOf = ({ party }: Pick<CommunityTables, 'party'>, of: string): readonly string[] =>
  (party.get(of)?.affiliates ?? []) as readonly string[];

/** Who took together with a party until it was struck off. */
export const formerAffiliatesOf = ({ party }: CommunityTables, of: string): readonly Former[] =>
  (party.get(of)?.formerly ?? []) as readonly Former[];

/** Which parties there are is public; who represents them is not. */
export function partiesShown(
  tables: CommunityTables,
  viewer: Viewer,
  open: Open,
  filter: Paging & { readonly kind?: string; readonly standing?: string },
): Page<PartyShown> {
  const { kind, standing, ...paging } = filter;
  const where = { ...(kind === undefined ? {} : { kind }), ...(standing === undefined ? {} : { standing }) };
  return eachShown(
    tables.party.list({ ...paging, ...(Object.keys(where).length > 0 ? { where } : {}) }),
    showParty(tables, viewer, open),
  );
}

/** A party that somebody acts for. */
export interface AppointmentShown {
  readonly party: string;
  readonly name: string;
  readonly until: Instant;
}

/** Whom a person acts for now: for members, and for the person. */
export function appointmentsShown(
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

export function partyShown(tables: CommunityTables, viewer: Viewer, open: Open, party: string): PartyShown | undefined {
  const row = tables.party.get(party);
  return row && showParty(tables, viewer, open)(row);
}

const showInvitation = ({
  key: invitation,
  purpose,
  party,
  issuedBy,
  issuedAt,
  expiresAt,
  several,
}: Row<'invitation'>): InvitationShown => ({
  invitation,
  purpose: purpose as Purpose,
  party,
  issuedBy,
  issuedAt,
  expiresAt,
  several,
});

/** Open invitations: all of them for officers, for everybody else the own ones. */
export function invitationsShown(tables: CommunityTables, viewer: Viewer, paging: Paging): Page<InvitationShown> {
  if (maySee(viewer, [{ role: 'steward' }, { role: 'guardian' }]))
    return eachShown(tables.invitation.list(paging), showInvitation);
  if (viewer.person === undefined) return { rows: [] };
  return eachShown(tables.invitation.list({ ...paging, where: { issuedBy: viewer.person } }), showInvitation);
}

/** An invitation that is open, for who was sent its address. Who issued it is not for them to read without its code. */
export function invitationShown({ invitation }: CommunityTables, id: string): InvitationShown | undefined {
  const row = invitation.get(id);
  return row && showInvitation(row);
}

/** An open invitation as it is told to who has its code. */
export interface InvitationRead {
  /** Name of who invites; null when it was erased. */
  readonly invitedBy: string | null;
  readonly purpose: Purpose;
  readonly party: string | null;
  readonly expiresAt: Instant;
}

/** undefined where it is not open. */
export function invitationRead(
  { invitation, person }: CommunityTables,
  open: Open,
  id: string,
): InvitationRead | undefined {
  const row = invitation.get(id);
  if (!row) return undefined;
  const { purpose, party, issuedBy, expiresAt } = row;
  const name = person.get(issuedBy)?.name;
  return { invitedBy: name === undefined ? null : (open(name) ?? null), purpose: purpose as Purpose, party, expiresAt };
}

/** Everything done by the person or in the person's name, newest first. */
export function actsOf(tables: ActsTables, person: string, paging: Omit<Paging, 'order'>): Page<ActShown> {
  return eachShown(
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
