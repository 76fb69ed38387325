// The tables of the community's view.
import { facts, temporal } from '#runtime';

export const communityTables = {
  community: temporal({
    community: 'text',
    name: 'text',
    timeZone: 'text',
    language: 'text',
    charterText: 'text',
    /** forming, then in-force */
    status: 'text',
    /** PersonIds of the founders who have accepted the charter. */
    founders: 'json',
    rules: 'json',
    /** How many times the charter has changed, its founding included. */
    charterRevision: 'integer',
    foundedAt: 'instant',
    inForceSince: 'instant?',
  }),
  /** Seats of founders who are linked, by invitation; the first founder's needs none. */
  seat: temporal({ person: 'text' }, [['person']]),
  person: temporal({
    /** Sealed. */
    name: 'text',
    linkedAt: 'instant',
  }),
  /** Every name that anybody was given, sealed. The pages' index of names follows it. */
  naming: facts({ person: 'text', name: 'text' }),
  /** Tells whoever has indexed people's names that the index is out of date. */
  nameCorrection: facts({ person: 'text' }),
  member: temporal(
    {
      /** One of `MEMBERSHIP_STATES`. */
      status: 'text',
      roles: 'json',
      /** founder or admitted */
      as: 'text?',
      appliedAt: 'instant?',
      admittedAt: 'instant?',
      /** On which rolls the person stands: `Admission`s. */
      admissions: 'json',
      admittedBy: 'text?',
      /** When the membership ended. */
      endedAt: 'instant?',
      /** Why two stewards say that the person is gone, and when the membership ends by that. */
      gone: 'text?',
      endsAt: 'instant?',
      /** By a register, and without an identity of their own so far: such a member votes on paper. */
      onPaper: 'boolean',
    },
    [['status'], ['status', 'onPaper']],
  ),
  /** Suspensions that are moved or in force, by person; of several that are moved, the last one. Reasons and statement are sealed. */
  suspension: temporal(
    {
      /** moved, then suspended, appealed, confirmed */
      state: 'text',
      ground: 'text',
      reasons: 'text',
      /** Stewards. */
      by: 'json',
      /** When it was moved, then when it began. */
      begunAt: 'instant',
      until: 'instant',
      /** Until when the next thing can be done: confirm it, appeal, judge. */
      nextUntil: 'instant?',
      statement: 'text?',
      /** How judges were drawn: `seed`, `candidates` and `judges`. */
      lot: 'json?',
      /** `judge` and `finding` of each. */
      opinions: 'json',
      /** Those that wait to be confirmed: `MovedRow`s. */
      motions: 'json',
    },
    [['state']],
  ),
  /** Roles but `member`, by `officeKey`. */
  role: temporal(
    {
      role: 'text',
      person: 'text',
      grantedAt: 'instant',
      /** When the term ends by itself. */
      until: 'instant?',
      /** ProposalId of the vote that granted it; null for roles of founders and admissions. */
      proposal: 'text?',
      /** While who holds it is suspended. */
      resting: 'boolean',
    },
    [['role'], ['person'], ['person', 'role']],
  ),
  /** Relinkings on their way, by person. */
  relinking: temporal(
    {
      movedBy: 'text',
      movedAt: 'instant',
      /** Until when it can be claimed and confirmed. */
      expiresAt: 'instant',
      /** Identities that have claimed to be the person. */
      claimedBy: 'json',
      /** The one that is confirmed, by which steward, and from when on it is the person's. */
      identity: 'text?',
      confirmedBy: 'text?',
      effectiveAt: 'instant?',
      /** By which the code of a letter finds the person; and the relinking, from which whoever has moved it makes the code again. */
      letterHash: 'text?',
      letter: 'text?',
    },
    [['letterHash']],
  ),
  /** Strikings off that one steward has moved and no second one has confirmed, by person. */
  striking: temporal({ movedBy: 'text', because: 'text' }),
  /** Members by an own identity who are on a register, by the PersonId that their number there gives. */
  registered: temporal({ member: 'text' }),
  /** The import of a register that is not entered yet, by ImportId. `by`: who has brought or confirmed it, while it needs more of them. */
  import: temporal({ by: 'json', persons: 'integer', renamed: 'integer', missing: 'integer', entersAt: 'instant?' }),
  party: temporal(
    {
      kind: 'text',
      name: 'text',
      registeredAt: 'instant',
      /** One of `PARTY_STANDINGS`. */
      standing: 'text',
      /** PartyIds that take together with it. */
      affiliates: 'json',
      /** Those that were struck off: `{ party, until }`. */
      formerly: 'json',
      /** Oldest first. */
      formerNames: 'json',
    },
    [['kind'], ['standing'], ['kind', 'standing']],
  ),
  /** A party's new name that waits for a second steward, by party. */
  proposedName: temporal({ name: 'text', by: 'text' }),
  representative: temporal({ party: 'text', person: 'text', scope: 'json', until: 'instant' }, [['party'], ['person']]),
  /** Open ones: accepted and revoked invitations are gone from here. */
  invitation: temporal(
    {
      purpose: 'text',
      party: 'text?',
      issuedBy: 'text',
      issuedAt: 'instant',
      expiresAt: 'instant',
      /** For a poster: accepted by many, and open all the same. */
      several: 'boolean',
    },
    [['issuedBy']],
  ),
};
