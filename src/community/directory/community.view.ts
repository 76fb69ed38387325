// The community's view: its details, people, members, roles, imports, relinkings, parties and invitations.
import { instantOf, type Instant, type Recorded } from '#kernel';
import { view, type RowsOf } from '#runtime';
import type { CharterEvent } from '../charter/charter.events.ts';
import { partiesNamedIn } from '../charter/clause.ts';
import { communityTables } from './community.rows.ts';
import type { PersonErased } from './erasure.events.ts';
import type { InvitationEvent } from '../people/invitation.ts';
import { applyEventToAdmissions, type Admission, type MembershipEvent } from './membership.ts';
import { officesAmongRoles } from '../charter/offices.ts';
import { officeKey } from './office.ts';
import { markNamedByRule, partyProjection } from './party.rows.ts';
import type { PartyEvent } from './party.ts';
import type { PersonEvent } from './person.ts';
import type { RegisterEvent } from '../register/register.ts';
import type { BackupRestored } from '../restores/restore.ts';
import { beginTerm, endTerm, grantRole, removeRole } from './role.rows.ts';

/** Key of the only row in the `community` table. */
export const SELF = 'self';

/** Key of the first founder's seat, which needs no invitation. */
export const FIRST_SEAT = 'first';

type Rows = RowsOf<typeof communityTables>;

/** The person's admissions after an event that puts them on the roll or takes them off. */
const admissionsAfterEvent = (rows: Rows, event: Recorded<MembershipEvent>): readonly Admission[] =>
  applyEventToAdmissions(rows.member.current(event.data.person)?.admissions ?? [], event);

function closeIfOpen(table: { current(key: string): unknown; close(key: string): void }, key: string): void {
  if (table.current(key)) table.close(key);
}

const founderInvitationRow = (issuedBy: string, time: number, expiresAt: Instant) =>
  ({ purpose: 'founder', party: null, issuedBy, issuedAt: instantOf(time), expiresAt, several: false }) as const;

type Ended = Recorded<Extract<MembershipEvent, { type: 'MemberLeft' | 'MemberExpelled' }>>;

/**
 * Stores the new charter revision. Every change to the charter creates one, whether it comes from a vote, an emergency
 * decision or an expiry.
 */
const updateCharterRevision = (
  { data: { charterRevision } }: { readonly data: { readonly charterRevision: number } },
  rows: Rows,
) => rows.community.change(SELF, { charterRevision });

function endMembership(rows: Rows, event: Ended, status: 'left' | 'expelled'): void {
  const { data, time } = event;
  rows.member.change(data.person, {
    status,
    roles: [],
    admissions: admissionsAfterEvent(rows, event),
    endedAt: instantOf(time),
    endsAt: null,
  });
  for (const role of officesAmongRoles(data)) endTerm(rows, { role, person: data.person }, time);
  closeIfOpen(rows.suspension, data.person);
  closeIfOpen(rows.striking, data.person);
}

export const communityView = view<
  | RegisterEvent
  | CharterEvent
  | InvitationEvent
  | MembershipEvent
  | PartyEvent
  | PersonEvent
  | PersonErased
  | BackupRestored
>()({
  name: 'community',
  version: 26,
  tables: communityTables,
  parts: [partyProjection],
  project: {
    CommunityFounded({ data, time, actor }, rows) {
      const { community, name, timeZone, language, charterText, rules, founderInvitations } = data;
      rows.community.open(SELF, {
        community,
        name,
        timeZone,
        language,
        charterText,
        rules,
        charterRevision: 1,
        status: 'forming',
        founders: [],
        foundedAt: instantOf(time),
        inForceSince: null,
      });
      for (const { invitation, expiresAt } of founderInvitations)
        rows.invitation.open(invitation, founderInvitationRow(actor, time, expiresAt));
    },
    FounderInvitationReplaced({ data, time, actor }, rows) {
      // The old invitation's row is already closed if somebody accepted it but never accepted the charter.
      closeIfOpen(rows.invitation, data.replaces);
      closeIfOpen(rows.seat, data.replaces);
      rows.invitation.open(data.invitation, founderInvitationRow(actor, time, data.expiresAt));
    },
    CharterAccepted({ data }, rows) {
      rows.community.change(SELF, { founders: [...rows.community.require(SELF).founders, data.person] });
    },
    RulesChanged: ({ data: { rules, charterRevision } }, rows) =>
      rows.community.change(SELF, { rules, charterRevision }),
    CharterTextChanged: ({ data: { charterText, charterRevision } }, rows) =>
      rows.community.change(SELF, { charterText, charterRevision }),
    CommunityRenamed: ({ data: { name, charterRevision } }, rows) =>
      rows.community.change(SELF, { name, charterRevision }),
    ProtocolEnacted(event, rows) {
      updateCharterRevision(event, rows);
      markNamedByRule(rows, event.data.clauses.flatMap(partiesNamedIn));
    },
    ProtocolRepealed: updateCharterRevision,
    ProtocolEnded: updateCharterRevision,
    BarrierRaised(event, rows) {
      const { parties, exceptions } = event.data.scope;
      updateCharterRevision(event, rows);
      markNamedByRule(rows, [parties, exceptions].flat());
    },
    BarrierLifted: updateCharterRevision,
    BarrierRestored: updateCharterRevision,
    BarrierEnded: updateCharterRevision,
    CommunityInForce: ({ time }, rows) =>
      rows.community.change(SELF, { status: 'in-force', inForceSince: instantOf(time) }),

    BackupRestored: ({ data, position, time }, rows) =>
      rows.restore.open(String(position), { ...data, at: instantOf(time) }),

    InvitationIssued({ data, time, actor }, rows) {
      const party = data.purpose === 'representative' ? data.party : null;
      const { invitation, purpose, expiresAt, several = false } = data;
      rows.invitation.open(invitation, {
        purpose,
        party,
        issuedBy: actor,
        issuedAt: instantOf(time),
        expiresAt,
        several,
      });
    },
    // Each person who uses a poster accepts a separate, derived invitation, which has no row to close.
    InvitationAccepted: ({ data }, rows) => closeIfOpen(rows.invitation, data.invitation),
    InvitationRevoked: ({ data }, rows) => rows.invitation.close(data.invitation),

    PersonLinked({ data: { person, name, purpose, invitation = FIRST_SEAT }, time }, rows) {
      if (purpose === 'founder') rows.seat.open(invitation, { person });
      if (rows.person.current(person)) rows.person.change(person, { name });
      else rows.person.open(person, { name, linkedAt: instantOf(time) });
      rows.naming.add({ person, name });
    },
    NameCorrected({ data: { person, name } }, rows) {
      rows.person.change(person, { name });
      rows.naming.add({ person, name });
      rows.nameCorrection.add({ person });
    },
    // Add the name again, so that the in-memory indexes reread it and find that it can no longer be decrypted.
    PersonErased({ data: { person } }, rows) {
      const name = rows.person.current(person)?.name;
      if (name !== undefined) rows.naming.add({ person, name });
      rows.nameCorrection.add({ person });
      closeIfOpen(rows.relinking, person);
    },

    MembershipApplied({ data, time }, rows) {
      closeIfOpen(rows.support, data.person);
      closeIfOpen(rows.refusal, data.person);
      const applied = { status: 'applied', appliedAt: instantOf(time) } as const;
      if (rows.member.current(data.person)) return rows.member.change(data.person, applied);
      rows.member.open(data.person, {
        ...applied,
        roles: [],
        as: null,
        admittedAt: null,
        admissions: [],
        admittedBy: null,
        endedAt: null,
        gone: null,
        endsAt: null,
        onPaper: false,
      });
    },
    AdmissionSupported: ({ data: { person, by, roles } }, rows) =>
      rows.support.put(person, { stewards: [...(rows.support.cell(person, 'stewards') ?? []), { by, roles }] }),
    ApplicationRefused({ data }, rows) {
      rows.member.change(data.person, { status: 'refused' });
      const appeal = rows.refusal.cell(data.person, 'appeal') ?? null;
      rows.refusal.put(data.person, { by: data.by, reasons: data.reasons, appeal });
      const stewards = rows.support.cell(data.person, 'stewards');
      if (stewards) rows.support.change(data.person, { stewards: stewards.filter(({ by }) => by !== data.by) });
    },
    RefusalAppealed({ data }, rows) {
      rows.member.change(data.person, { status: 'applied' });
      rows.refusal.change(data.person, { appeal: data.statement });
    },
    MemberAdmitted(event, rows) {
      const { person, roles, as, entered } = event.data;
      const time = entered?.time ?? event.time;
      const admitted = {
        status: 'member',
        // An outside auditor who joins keeps her term.
        roles: rows.role.current(officeKey('auditor', person)) ? [...roles, 'auditor' as const] : roles,
        as,
        admittedAt: instantOf(time),
        admissions: admissionsAfterEvent(rows, event),
        admittedBy: as === 'founder' || entered ? null : event.actor,
        endedAt: null,
        gone: null,
        endsAt: null,
        onPaper: false,
      } as const;
      if (rows.member.current(person)) rows.member.change(person, admitted);
      else rows.member.open(person, { appliedAt: null, ...admitted });
      closeIfOpen(rows.striking, person);
      closeIfOpen(rows.support, person);
      closeIfOpen(rows.refusal, person);
      for (const role of officesAmongRoles(event.data)) {
        beginTerm(rows, {
          role,
          person,
          grantedAt: instantOf(time),
          until: null,
          proposal: null,
          resting: false,
        });
      }
    },
    MemberReadmitted(event, rows) {
      const admitted = { admittedAt: instantOf(event.time), admissions: admissionsAfterEvent(rows, event) };
      rows.member.change(event.data.person, {
        status: 'member',
        roles: ['member'],
        endedAt: null,
        gone: null,
        ...admitted,
      });
    },
    MembersEntered({ data, time, position }, rows) {
      const entered = {
        status: 'member',
        roles: ['member'],
        as: 'admitted',
        appliedAt: null,
        admittedAt: instantOf(time),
        admittedBy: null,
        endedAt: null,
        gone: null,
        endsAt: null,
        onPaper: true,
      } as const;
      for (const { person, name } of data.members) {
        rows.person.open(person, { name, linkedAt: instantOf(time) });
        rows.member.open(person, { ...entered, admissions: [{ position, time, as: 'admitted' }] });
      }
      for (const { person, member } of data.known ?? []) {
        rows.registered.put(person, { member });
      }
      for (const { person, name } of data.renamed ?? []) rows.person.change(person, { name });
      for (const { person, name } of [...data.members, ...(data.renamed ?? [])]) rows.naming.add({ person, name });
      if (data.left === 0) closeIfOpen(rows.import, data.import);
    },
    ImportProposed: ({ data }, rows) =>
      rows.import.open(data.import, {
        by: [data.by],
        persons: data.persons,
        renamed: data.renamed ?? 0,
        missing: data.missing ?? 0,
        named: data.named ?? null,
        entersAt: null,
      }),
    ImportSupported: ({ data }, rows) =>
      rows.import.change(data.import, { by: [...rows.import.require(data.import).by, data.by] }),
    ImportConfirmed: ({ data }, rows) => rows.import.change(data.import, { entersAt: data.entersAt }),
    ImportRejected: ({ data }, rows) => rows.import.close(data.import),
    StrikingMoved({ data: { person, by, because } }, rows) {
      rows.striking.put(person, { movedBy: by, because });
    },
    StrikingConfirmed({ data: { person, because, effectiveAt } }, rows) {
      // `striking` has no row if the member was struck off for being missing from an imported register.
      closeIfOpen(rows.striking, person);
      rows.member.change(person, { gone: because, endsAt: effectiveAt });
    },
    StrikingStopped({ data }, rows) {
      closeIfOpen(rows.striking, data.person);
      rows.member.change(data.person, { gone: null, endsAt: null });
    },
    MemberLeft: (event, rows) => endMembership(rows, event, 'left'),
    MemberExpelled: (event, rows) => endMembership(rows, event, 'expelled'),

    SuspensionMoved({ data: { person, by, ground, reasons, until, lapsesAt }, position, time }, rows) {
      const begunAt = instantOf(time);
      const motions = [
        ...(rows.suspension.current(person)?.motions ?? []).filter((one) => one.by !== by),
        { motion: position, by, ground, reasons, since: begunAt, until, nextUntil: lapsesAt },
      ];
      const moved = {
        state: 'moved',
        ground,
        reasons,
        by: [by],
        begunAt,
        until,
        nextUntil: lapsesAt,
        statement: null,
        lot: null,
        opinions: [],
        motions,
      } as const;
      rows.suspension.put(person, moved);
    },
    MemberSuspended({ data, time }, rows) {
      const { person, by, ground, until, appealUntil } = data;
      rows.member.change(person, { status: 'suspended' });
      const motion = rows.suspension.require(person).motions.find((one) => one.by === by[0]);
      if (!motion) throw new Error(`nobody proposed the suspension of ${person}`);
      rows.suspension.change(person, {
        state: 'suspended',
        ground,
        reasons: motion.reasons,
        by,
        begunAt: instantOf(time),
        until,
        nextUntil: appealUntil,
        motions: [],
      });
      for (const role of officesAmongRoles(data)) rows.role.change(officeKey(role, person), { resting: true });
    },
    SuspensionAppealed({ data: { person, statement, rulingUntil } }, rows) {
      rows.suspension.change(person, { state: 'appealed', statement, nextUntil: rulingUntil });
    },
    JudgesDrawn: ({ data: { person, ...lot } }, rows) => rows.suspension.change(person, { lot }),
    SuspensionJudged({ data: { person, judge, finding } }, rows) {
      rows.suspension.change(person, { opinions: [...rows.suspension.require(person).opinions, { judge, finding }] });
    },
    SuspensionConfirmed(event, rows) {
      const { person } = event.data;
      rows.member.change(person, { admissions: admissionsAfterEvent(rows, event) });
      rows.suspension.change(person, { state: 'confirmed', nextUntil: null });
    },
    MemberReinstated(event, rows) {
      const { person } = event.data;
      rows.member.change(person, { status: 'member', admissions: admissionsAfterEvent(rows, event) });
      rows.suspension.close(person);
      for (const role of officesAmongRoles(event.data)) rows.role.change(officeKey(role, person), { resting: false });
    },
    RoleGranted: grantRole,
    RoleRecalled: (event, rows) => (event.data.notHeld ? undefined : removeRole(event, rows)),
    RoleEnded: removeRole,
    RoleLaidDown: removeRole,

    RelinkingMoved({ data: { person, by, expiresAt, relinking, letterHash }, time }, rows) {
      const moved = {
        movedBy: by,
        movedAt: instantOf(time),
        expiresAt,
        claimedBy: [],
        identity: null,
        confirmedBy: null,
        effectiveAt: null,
        letterHash: letterHash ?? null,
        letter: letterHash === undefined ? null : relinking,
      };
      rows.relinking.put(person, moved);
    },
    PersonClaimed({ data: { person, identity } }, rows) {
      // A claim that is repeated after a restore may have no relinking under way.
      const before = rows.relinking.current(person)?.claimedBy;
      if (!before) return;
      rows.relinking.change(person, { claimedBy: [...before.filter((one) => one !== identity), identity] });
    },
    RelinkingConfirmed({ data: { person, identity, by, effectiveAt } }, rows) {
      rows.relinking.change(person, { identity, confirmedBy: by[1] ?? null, effectiveAt });
    },
    RelinkingStopped: ({ data }, rows) => rows.relinking.close(data.person),
    IdentityReplaced({ data: { person, fixesBallots }, time }, rows) {
      closeIfOpen(rows.relinking, person);
      if (!fixesBallots) return;
      rows.ballotsFixed.put(person, { at: instantOf(time) });
    },
  },
});
