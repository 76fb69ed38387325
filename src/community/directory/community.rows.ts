// The tables of the community's view.
import type { Instant, Role } from '#kernel';
import { facts, json, nullable, oneOf, temporal } from '#runtime';
import type { Office } from '../charter/offices.ts';
import type { Rules } from '../charter/rules.ts';
import type { Appeal, DepartureReason, JudgesDraw, Misconduct } from './member-suspension.ts';
import type { Admission, MembershipState } from './membership.ts';
import type { FormerAffiliate, PartyKind, PartyStanding, Scope } from './party.ts';
import type { Purpose } from './person.ts';
import type { NamedPerson } from '../register/register.ts';

/** A suspension is `moved` while it is only proposed. */
export const SUSPENSION_STATES = ['moved', 'suspended', 'appealed', 'confirmed'] as const;
export type SuspensionStage = (typeof SUSPENSION_STATES)[number];

/** A proposed suspension that awaits confirmation. Its reasons are encrypted. */
export interface SuspensionMotionRow {
  readonly motion: number;
  readonly by: string;
  readonly ground: Misconduct;
  readonly reasons: string;
  readonly since: Instant;
  readonly until: Instant;
  readonly nextUntil: Instant;
}

const termColumns = {
  role: oneOf<Office>(),
  person: 'text',
  grantedAt: 'instant',
  /** When the term expires. */
  until: 'instant?',
  /** Id of the proposal that granted the role. Null if the role was granted at the founding or on admission. */
  proposal: 'text?',
} as const;

export const communityTables = {
  community: temporal({
    community: 'text',
    name: 'text',
    timeZone: 'text',
    language: 'text',
    charterText: 'text',
    status: oneOf<'forming' | 'in-force'>(),
    /** Ids of the founders who have accepted the charter. */
    founders: json<readonly string[]>(),
    rules: json<Rules>(),
    /** The charter's revision number: 1 at the founding, plus one for each change. */
    charterRevision: 'integer',
    foundedAt: 'instant',
    inForceSince: 'instant?',
  }),
  /**
   * The people who have joined as founders, keyed by invitation id. The first founder has no invitation, and uses the
   * key `FIRST_SEAT`.
   */
  seat: temporal({ person: 'text' }, [['person']]),
  person: temporal({
    /** Encrypted. */
    name: 'text',
    linkedAt: 'instant',
  }),
  /** Every name that anybody has had, encrypted. The pages build their index of names from it. */
  naming: facts({ person: 'text', name: 'text' }),
  /**
   * One row per corrected or erased name. The in-memory indexes of names watch this table to know when they are out of
   * date.
   */
  nameCorrection: facts({ person: 'text' }),
  member: temporal(
    {
      status: oneOf<MembershipState>(),
      /** A suspended member keeps these roles but cannot use them. */
      roles: json<readonly Role[]>(),
      /** How the person became a member. */
      as: nullable(oneOf<Admission['as']>()),
      appliedAt: 'instant?',
      admittedAt: 'instant?',
      /** The periods of membership, which decide which rolls the person is on. */
      admissions: json<readonly Admission[]>(),
      admittedBy: 'text?',
      /** When the membership ended. */
      endedAt: 'instant?',
      /** Why the member is being struck off. Null unless two stewards have agreed to it. */
      gone: nullable(oneOf<DepartureReason>()),
      endsAt: 'instant?',
      /** True for a member imported from a register who has never signed in. They vote on paper. */
      onPaper: 'boolean',
    },
    [['status'], ['status', 'onPaper']],
  ),
  /** Restores from a backup, keyed by their event's position. */
  restore: temporal({ lastPosition: 'integer', upTo: 'instant', at: 'instant' }, []),
  /** The stewards who have agreed to admit an applicant, keyed by the applicant. */
  support: temporal({ stewards: json<readonly { readonly by: string; readonly roles: readonly Role[] }[]>() }),
  /** The latest refusal of an application, and the appeal if there was one. Keyed by the applicant, and encrypted. */
  refusal: temporal({ by: 'text', reasons: 'text', appeal: 'text?' }),
  /**
   * Proposed and active suspensions, keyed by person. If several are proposed, the row describes the latest. The
   * reasons and the statement are encrypted.
   */
  suspension: temporal(
    {
      state: oneOf<SuspensionStage>(),
      ground: oneOf<Misconduct>(),
      reasons: 'text',
      /** Ids of the stewards who proposed and confirmed it. */
      by: json<readonly string[]>(),
      /** When the suspension began. While it is only proposed, when it was proposed. */
      begunAt: 'instant',
      until: 'instant',
      /** The deadline for the next step: confirmation, appeal or ruling. */
      nextUntil: 'instant?',
      statement: 'text?',
      lot: nullable(json<JudgesDraw>()),
      opinions: json<Appeal['opinions']>(),
      /** The proposed suspensions that await a second steward. */
      motions: json<readonly SuspensionMotionRow[]>(),
    },
    [['state']],
  ),
  /** Every role held except `member`, keyed by `officeKey`. */
  role: temporal(
    {
      ...termColumns,
      /** True while the holder is suspended. */
      resting: 'boolean',
    },
    [['role'], ['person'], ['person', 'role']],
  ),
  /** Every term of office, also those that have ended. Keyed by `officeKey` and `grantedAt`. */
  term: temporal({ ...termColumns, endedAt: 'instant?' }, [['role'], ['person'], ['person', 'role']]),
  /**
   * Relinkings in progress, keyed by person. A relinking restores access for a person who has lost all their devices.
   */
  relinking: temporal(
    {
      movedBy: 'text',
      movedAt: 'instant',
      /** The deadline for claiming and confirming the relinking. */
      expiresAt: 'instant',
      /** Identities that have claimed to be the person. */
      claimedBy: json<readonly string[]>(),
      /**
       * The identity that a second person (`confirmedBy`) has confirmed as the person's. It takes over at
       * `effectiveAt`.
       */
      identity: 'text?',
      confirmedBy: 'text?',
      effectiveAt: 'instant?',
      /**
       * If the relinking uses a letter, the hash of the letter's code, used to look the person up. `letter` then holds
       * the relinking's id, from which the code can be derived again.
       */
      letterHash: 'text?',
      letter: 'text?',
    },
    [['letterHash']],
  ),
  /** Keyed by person: when a new sign-in took over. Ballots cast before then cannot be changed. */
  ballotsFixed: temporal({ at: 'instant' }),
  /** Proposals to strike off a member that await a second steward, keyed by person. */
  striking: temporal({ movedBy: 'text', because: oneOf<DepartureReason>() }),
  /**
   * Members who joined by invitation and also appear in an imported register. The key is the id derived from their
   * register number, and `member` is their actual id.
   */
  registered: temporal({ member: 'text' }),
  /**
   * Register imports that are not yet complete, keyed by import id. `by` lists the stewards who have backed the import
   * so far.
   */
  import: temporal({
    by: json<readonly string[]>(),
    persons: 'integer',
    renamed: 'integer',
    missing: 'integer',
    /** Who is added by name. Null for the import of a file. */
    named: nullable(json<NamedPerson>()),
    entersAt: 'instant?',
  }),
  party: temporal(
    {
      kind: oneOf<PartyKind>(),
      name: 'text',
      registeredAt: 'instant',
      standing: oneOf<PartyStanding>(),
      /** Ids of the parties that share this party's quotas. */
      affiliates: json<readonly string[]>(),
      formerly: json<readonly FormerAffiliate[]>(),
      /** Oldest first. */
      formerNames: json<readonly string[]>(),
      /** The id of the proposal that expelled it. */
      expelledBy: 'text?',
      /** For a retired double, the party that it was a second entry of. */
      joinedTo: 'text?',
    },
    [['kind'], ['standing'], ['kind', 'standing']],
    { text: ['name', 'formerNames'] },
  ),
  /** The parties that a protocol or a barrier has named, keyed by party. Those stay public after they end. */
  namedByRule: temporal({}),
  /** New names that are waiting for a second steward, keyed by party. */
  proposedName: temporal({ name: 'text', by: 'text' }),
  /** Doubles that are waiting for a second steward to join them to the party `into`, keyed by the double. */
  proposedJoin: temporal({ into: 'text', by: 'text' }),
  representative: temporal({ party: 'text', person: 'text', scope: json<readonly Scope[]>(), until: 'instant' }, [
    ['party'],
    ['person'],
  ]),
  /** Keyed by person: the outside party that they represent, or last did. */
  sentBy: temporal({ party: 'text' }, [['party']]),
  /** Open invitations only. A row is closed when its invitation is accepted or revoked. */
  invitation: temporal(
    {
      purpose: oneOf<Purpose>(),
      party: 'text?',
      issuedBy: 'text',
      issuedAt: 'instant',
      expiresAt: 'instant',
      /** True for an invitation printed on a poster. It stays open however many people accept it. */
      several: 'boolean',
    },
    [['issuedBy']],
  ),
};
