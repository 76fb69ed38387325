// The tables of the community's view.
import { facts, temporal } from '#runtime';

export const communityTables = {
  community: temporal({
    community: 'text',
    name: 'text',
    timeZone: 'text',
    language: 'text',
    charterText: 'text',
    /** `forming` at first, then `in-force`. */
    status: 'text',
    /** Ids of the founders who have accepted the charter. */
    founders: 'json',
    rules: 'json',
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
      /** One of `MEMBERSHIP_STATES`. */
      status: 'text',
      roles: 'json',
      /** How the person became a member: `founder` or `admitted`. */
      as: 'text?',
      appliedAt: 'instant?',
      admittedAt: 'instant?',
      /** A list of `Admission`s, which decide which rolls the person is on. */
      admissions: 'json',
      admittedBy: 'text?',
      /** When the membership ended. */
      endedAt: 'instant?',
      /** Why the member is being struck off (died or moved away). Null unless two stewards have agreed to it. */
      gone: 'text?',
      endsAt: 'instant?',
      /** True for a member imported from a register who has never signed in. They vote on paper. */
      onPaper: 'boolean',
    },
    [['status'], ['status', 'onPaper']],
  ),
  /**
   * Proposed and active suspensions, keyed by person. If several are proposed, the row describes the latest. The
   * reasons and the statement are encrypted.
   */
  suspension: temporal(
    {
      /** `moved` while the suspension is only proposed, then `suspended`, `appealed` or `confirmed`. */
      state: 'text',
      ground: 'text',
      reasons: 'text',
      /** Ids of the stewards who proposed and confirmed it. */
      by: 'json',
      /** When the suspension began. While it is only proposed, when it was proposed. */
      begunAt: 'instant',
      until: 'instant',
      /** The deadline for the next step: confirmation, appeal or ruling. */
      nextUntil: 'instant?',
      statement: 'text?',
      /** The random draw of the judges: `seed`, `candidates` and `judges`. */
      lot: 'json?',
      /** A list of `{ judge, finding }`. */
      opinions: 'json',
      /** The proposed suspensions that await a second steward, as `SuspensionMotionRow`s. */
      motions: 'json',
    },
    [['state']],
  ),
  /** Every role held except `member`, keyed by `officeKey`. */
  role: temporal(
    {
      role: 'text',
      person: 'text',
      grantedAt: 'instant',
      /** When the term expires. */
      until: 'instant?',
      /** Id of the proposal that granted the role. Null if the role was granted at the founding or on admission. */
      proposal: 'text?',
      /** True while the holder is suspended. */
      resting: 'boolean',
    },
    [['role'], ['person'], ['person', 'role']],
  ),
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
      claimedBy: 'json',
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
  striking: temporal({ movedBy: 'text', because: 'text' }),
  /**
   * Members who joined by invitation and also appear in an imported register. The key is the id derived from their
   * register number, and `member` is their actual id.
   */
  registered: temporal({ member: 'text' }),
  /**
   * Register imports that are not yet complete, keyed by import id. `by` lists the stewards who have backed the import
   * so far.
   */
  import: temporal({ by: 'json', persons: 'integer', renamed: 'integer', missing: 'integer', entersAt: 'instant?' }),
  party: temporal(
    {
      kind: 'text',
      name: 'text',
      registeredAt: 'instant',
      /** One of `PARTY_STANDINGS`. */
      standing: 'text',
      /** Ids of the parties that share this party's quotas. */
      affiliates: 'json',
      /** Former affiliates, as `{ party, until }`. */
      formerly: 'json',
      /** Oldest first. */
      formerNames: 'json',
    },
    [['kind'], ['standing'], ['kind', 'standing']],
    { text: ['name', 'formerNames'] },
  ),
  /** New names that are waiting for a second steward, keyed by party. */
  proposedName: temporal({ name: 'text', by: 'text' }),
  representative: temporal({ party: 'text', person: 'text', scope: 'json', until: 'instant' }, [['party'], ['person']]),
  /** Open invitations only. A row is closed when its invitation is accepted or revoked. */
  invitation: temporal(
    {
      purpose: 'text',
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
