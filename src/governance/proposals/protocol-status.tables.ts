// The tables of the protocol status projection.
import type { SuspensionGround } from '#community';
import { facts, temporal } from '#runtime';
import { ballotTables } from './ballots-on-record.ts';
import { movedTables } from './charter-changes.rows.ts';
import { queueTables } from './queue.ts';
import type { Veto } from './proposal.events.ts';
import { presenceTables } from '../sessions/presence.rows.ts';

export const tables = {
  /** By code. `since` of a row is the position from which the text binds. */
  protocol: temporal(
    {
      title: 'text',
      prose: 'text',
      clauses: 'json',
      proposal: 'text',
      charterRevision: 'integer',
      enactedAt: 'instant',
      /** When it ends by itself, and since when that has been announced. */
      until: 'instant?',
      announcedAt: 'instant?',
      /** Clauses that are suspended: `[{ clause, ground, by, until }]`. */
      suspended: 'json',
    },
    [],
    { ordered: ['until'] },
  ),
  /** By ProposalId. */
  proposal: temporal(
    {
      state: 'text',
      /** Who may read it: 'community' until it is admitted, then 'public'. */
      shown: 'text',
      proposer: 'text',
      title: 'text',
      prose: 'text',
      measure: 'json',
      /** Number of the present text. */
      textRevision: 'integer',
      /** The measure's kind, and the code of the protocol it concerns. */
      kind: 'text',
      protocol: 'text?',
      /** The topic in the charter that delegations go by. */
      topic: 'text?',
      /** ProposalIds of what has to be enacted before it. */
      requires: 'json',
      /** The requested privacy; after the freeze, the actual one. */
      privacy: 'text?',
      /** A sealed vote's keys, and the trustees' deadline for opening it. */
      sealing: 'json?',
      unsealingUntil: 'instant?',
      /** Revision of the charter that the text was written against. */
      writtenAgainst: 'integer',
      /** For a renewal: the proposal that enacted the previous text. */
      renews: 'text?',
      draftedAt: 'instant',
      /** When it was admitted or last written anew. */
      standsSince: 'instant',
      /** How many members sponsor the present text. */
      sponsors: 'integer',
      /** `{ by, reason }`: a steward's ruling that it is inadmissible, even if sponsors overturned it. */
      inadmissible: 'json?',
      /** How many times it was voted on, from its freeze on. */
      round: 'integer',
      /** The part of the charter that has moved since the text was written, where it needs a rebase. */
      touched: 'text?',
      /** Conflicting clauses that took effect after its freeze, if it needs a rebase. */
      movedClauses: 'json?',
      /** The proposal that did, or undid, what this one would have done. */
      supersededBy: 'text?',
      /** Why what it ordered could not be carried out, by the name of the refusal. */
      failure: 'text?',
      /** Position of the freeze, its log time, and how long one must have been a member then: who is on the roll. */
      frozenAt: 'integer?',
      frozenTime: 'instant?',
      membershipBeforeFreeze: 'json?',
      /** `{ added, struck }`: what upheld objections have changed of the roll. */
      corrections: 'json?',
      charterRevision: 'integer?',
      /** By the measure; from the freeze on, as it was fixed. */
      decisionClass: 'text',
      rule: 'json?',
      opensAt: 'instant?',
      closesAt: 'instant?',
      /** When the late-swing period starts. */
      swingFrom: 'instant?',
      /** `{ quiet }` if the vote can be closed early. */
      earlyClose: 'json?',
      equalLinks: 'text?',
      rollSize: 'integer?',
      rollRoot: 'text?',
      pollsClosedAt: 'integer?',
      /** The time after the close for papers and provisional ballots, if the vote takes them. */
      canvass: 'json?',
      /** Until when papers are counted. */
      canvassUntil: 'instant?',
      /** An outage longer than this extends the vote. */
      outage: 'json?',
      /** Why the vote went on after a close. */
      extended: 'text?',
      outcome: 'text?',
      /** The option that was elected, where there were several. */
      elected: 'text?',
      certificate: 'json?',
      /** What stands between the certificate and enactment, as of the freeze. */
      aftermath: 'json?',
      /** `{ topic, cap }` where votes can be carried by delegates. */
      delegation: 'json?',
      /** `{ session, presence, effect }` of a vote of those present at an emergency session. */
      emergency: 'json?',
      /** The session whose show of hands decides. */
      meeting: 'text?',
      contestableUntil: 'instant?',
      /** How many disputes are open on its vote. */
      disputes: 'integer?',
      /** Until when it waits after that, and until when it can be vetoed. */
      timelockedUntil: 'instant?',
      vetoUntil: 'instant?',
      /** `[{ guardian, ground, reasons, at }]`, and the certificate of the vote that they stopped. */
      vetoes: 'json?',
      vetoedCertificate: 'json?',
    },
    [['state'], ['shown'], ['shown', 'state'], ['proposer']],
    { text: ['title', 'prose', 'protocol'] },
  ),
  /** Adopted resolutions, by proposal id. */
  resolution: temporal({ title: 'text', prose: 'text', adoptedAt: 'instant' }),
  /** Decisions in the order they took effect. `about` is a proposal id or a protocol code. */
  milestone: facts({ what: 'text', about: 'text', title: 'text', at: 'instant' }, [['what'], ['about']]),
  ...ballotTables,
  ...movedTables,
  ...queueTables,
  ...presenceTables,
};

export const MILESTONES = ['vote-decided', 'protocol-enacted', 'protocol-ended', 'barrier-raised'] as const;
export type Milestone = (typeof MILESTONES)[number];

/** A guardian's act, and when it was done. */
export type VetoShown = Veto & { readonly at: string };
/** A suspended clause. */
export interface SuspendedClause {
  readonly clause: string;
  readonly ground: SuspensionGround;
  readonly by: string;
  readonly until: string;
}
