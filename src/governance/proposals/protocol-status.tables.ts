// The tables of the protocol status projection.
import type { SuspensionGround } from '#community';
import { facts, temporal } from '#runtime';
import { ballotTables } from './ballots.rows.ts';
import { charterChangeTables } from './charter-changes.rows.ts';
import { queueTables } from './queue.ts';
import type { Veto } from './proposal.events.ts';
import { presenceTables } from '../sessions/presence.rows.ts';

export const tables = {
  /** The protocols in force, keyed by code. A row's `since` is the log position from which it applies. */
  protocol: temporal(
    {
      title: 'text',
      prose: 'text',
      clauses: 'json',
      proposal: 'text',
      charterRevision: 'integer',
      enactedAt: 'instant',
      /** The expiry date, and when the upcoming expiry was announced. */
      until: 'instant?',
      announcedAt: 'instant?',
      /** The suspended clauses: `[{ clause, ground, by, until }]`. */
      suspended: 'json',
    },
    [],
    { ordered: ['until'] },
  ),
  /** Keyed by ProposalId. */
  proposal: temporal(
    {
      state: 'text',
      /** Who may read it: 'community' until it is admitted, then 'public'. */
      shown: 'text',
      proposer: 'text',
      title: 'text',
      prose: 'text',
      measure: 'json',
      /** The current revision number. */
      textRevision: 'integer',
      /** The measure's kind, and the code of the protocol it concerns. */
      kind: 'text',
      protocol: 'text?',
      /** The charter topic that determines which delegations apply. */
      topic: 'text?',
      /** The ids of the proposals that must be enacted first. */
      requires: 'json',
      /** The requested privacy; after the freeze, the actual one. */
      privacy: 'text?',
      /** A sealed vote's keys, and the trustees' deadline for opening it. */
      sealing: 'json?',
      unsealingUntil: 'instant?',
      /** The charter revision that the text is based on. */
      writtenAgainst: 'integer',
      /** For a renewal: the proposal that enacted the previous text. */
      renews: 'text?',
      draftedAt: 'instant',
      /** When it was admitted or last rewritten. */
      standsSince: 'instant',
      /** How many members sponsor the current revision. */
      sponsors: 'integer',
      /** `{ by, reason }`: a steward's ruling that it is inadmissible, even if sponsors overturned it. */
      inadmissible: 'json?',
      /** The number of the current round of voting; 0 before the first freeze. */
      round: 'integer',
      /** If it needs a rebase, the part of the charter that has changed. */
      touched: 'text?',
      /** Conflicting clauses that took effect after its freeze, if it needs a rebase. */
      movedClauses: 'json?',
      /** The proposal that did, or undid, what this one would have done. */
      supersededBy: 'text?',
      /** If enactment failed, the name of the rejection. */
      failure: 'text?',
      /** These three define the roll: the freeze's log position, its time, and the minimum length of membership. */
      frozenAt: 'integer?',
      frozenTime: 'instant?',
      membershipBeforeFreeze: 'json?',
      /** `{ added, struck }`: changes to the roll from upheld objections. */
      corrections: 'json?',
      charterRevision: 'integer?',
      /** Derived from the measure until the freeze, which fixes it. */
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
      /** The deadline for counting paper ballots. */
      canvassUntil: 'instant?',
      /** An outage longer than this extends the vote. */
      outage: 'json?',
      /** Why the vote was extended, if it was. */
      extended: 'text?',
      outcome: 'text?',
      /** The winning option of an election. */
      elected: 'text?',
      certificate: 'json?',
      /** The waiting periods and veto rules before enactment, as fixed at the freeze. */
      aftermath: 'json?',
      /** `{ topic, cap }`, if votes can be delegated. */
      delegation: 'json?',
      /** `{ session, presence, effect }`, if the vote is held in an emergency session. */
      emergency: 'json?',
      /** The session whose show of hands decides. */
      meeting: 'text?',
      contestableUntil: 'instant?',
      /** How many disputes are open on its vote. */
      disputes: 'integer?',
      /** The end of the timelock, and the deadline for a veto. */
      timelockedUntil: 'instant?',
      vetoUntil: 'instant?',
      /** `[{ guardian, ground, reasons, at }]`, and the certificate of the vote that was vetoed. */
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
  ...charterChangeTables,
  ...queueTables,
  ...presenceTables,
};

export const MILESTONES = ['vote-decided', 'protocol-enacted', 'protocol-ended', 'barrier-raised'] as const;
export type Milestone = (typeof MILESTONES)[number];

/** A guardian's veto, with the time it was cast. */
export type VetoShown = Veto & { readonly at: string };
export interface SuspendedClause {
  readonly clause: string;
  readonly ground: SuspensionGround;
  readonly by: string;
  readonly until: string;
}
