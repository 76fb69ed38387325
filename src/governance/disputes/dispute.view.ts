// Disputes on votes: what is claimed, who rules on it, what they found, and what became of it.
import { eachShown } from '#community';
import { instantOf } from '#kernel';
import { facts, temporal, view, type Page, type Read, type ReaderOf, type Secrets, type TableReader } from '#runtime';
import type { GovernanceTables } from '../proposals/queries.ts';
import type { Bench, DisputeEvent, Finding } from './dispute.events.ts';

/** joined: a claim that is heard in another dispute, on the same matter. */
export const DISPUTE_STATES = ['open', 'upheld', 'rejected', 'lapsed', 'joined'] as const;

/** One arbiter's, with its reasons. */
export interface Opinion {
  readonly arbiter: string;
  readonly finding: Finding;
  readonly reasons: string;
  readonly at: string;
}

/** How the arbiters were drawn. */
export interface Panel {
  readonly office: Bench;
  readonly candidates: readonly string[];
  readonly arbiters: readonly string[];
}

const tables = {
  /** By id. The reasons are sealed. */
  dispute: temporal(
    {
      proposal: 'text',
      round: 'integer',
      state: 'text',
      by: 'text',
      irregularity: 'text',
      affected: 'integer',
      remedy: 'text',
      reasons: 'text',
      openedAt: 'instant',
      /** The dispute in which it is heard, where that is another one. */
      heardIn: 'text?',
      /** As it was when this was claimed, or extended: `heard` knows of who has joined since. */
      until: 'instant',
      /** Of the lot: `secret`, `seed`, `candidates` and, in the order drawn, `arbiters`. */
      lot: 'json?',
      opinions: 'json',
      /** What was counted once more, and whether it agrees. */
      recount: 'json?',
    },
    [['proposal'], ['state'], ['heardIn'], ['proposal', 'by']],
  ),
  /** By dispute, without the claims that joined one. A row never changes, so its `since` is where the dispute was opened. */
  opening: temporal({ proposal: 'text' }, [['proposal']]),
  /** Disputes in the order in which they were ruled on or lapsed. */
  ending: facts({ dispute: 'text', at: 'instant' }, []),
};

export const disputesView = view<DisputeEvent>()({
  name: 'disputes',
  version: 8,
  tables,
  project: {
    DisputeOpened({ data, time }, rows) {
      const { proposal, dispute, round, by, irregularity, affected, remedy, reasons, until } = data;
      rows.opening.open(dispute, { proposal });
      rows.dispute.open(dispute, {
        proposal,
        round,
        by,
        irregularity,
        affected,
        remedy,
        reasons,
        until,
        state: 'open',
        openedAt: instantOf(time),
        heardIn: null,
        lot: null,
        opinions: [],
        recount: null,
      });
    },
    DisputeJoined({ data: { dispute, claim, by, affected, reasons, until }, time }, rows) {
      const joined = rows.dispute.current(dispute);
      if (!joined) return;
      const { proposal, round, irregularity, remedy } = joined;
      rows.dispute.open(claim, {
        proposal,
        round,
        irregularity,
        remedy,
        by,
        affected,
        reasons,
        until,
        state: 'joined',
        openedAt: instantOf(time),
        heardIn: dispute,
        lot: null,
        opinions: [],
        recount: null,
      });
    },
    DisputeCorrected: ({ data: { claim, affected, reasons } }, rows) =>
      rows.dispute.change(claim, { affected, reasons }),
    ArbitersDrawn({ data: { dispute, secret = null, seed, candidates, arbiters, office = 'arbiter' } }, rows) {
      rows.dispute.change(dispute, { lot: { secret, seed, office, candidates, arbiters } });
    },
    ArbiterReplaced({ data: { dispute, before, arbiter } }, rows) {
      const lot = rows.dispute.current(dispute)?.lot as Panel;
      rows.dispute.change(dispute, {
        lot: { ...lot, arbiters: lot.arbiters.map((one) => (one === before ? arbiter : one)) },
      });
    },
    OpinionGiven({ data: { dispute, arbiter, finding, reasons }, time }, rows) {
      const before = (rows.dispute.current(dispute)?.opinions ?? []) as readonly Opinion[];
      rows.dispute.change(dispute, {
        opinions: [
          ...before.filter((one) => one.arbiter !== arbiter),
          { arbiter, finding, reasons, at: instantOf(time) },
        ],
      });
    },
    DisputeRuled({ data: { dispute, finding }, time }, rows) {
      rows.dispute.change(dispute, { state: finding });
      rows.ending.add({ dispute, at: instantOf(time) });
    },
    RulingExtended: ({ data: { dispute, until } }, rows) => rows.dispute.change(dispute, { until }),
    DisputeLapsed({ data: { dispute }, time }, rows) {
      rows.dispute.change(dispute, { state: 'lapsed' });
      rows.ending.add({ dispute, at: instantOf(time) });
    },
    VoteRecounted: ({ data: { dispute, recounted, agrees } }, rows) =>
      rows.dispute.change(dispute, { recount: { recounted, agrees } }),
  },
});

export type DisputeTables = ReaderOf<typeof tables>;
export type DisputeRow = DisputeTables['dispute'] extends TableReader<infer C> ? Read<C> : never;

/** Who opened a dispute, and who joined it. */
export const claimantsOf = ({ dispute }: DisputeTables, id: string): string[] =>
  [dispute.get(id), ...dispute.scan({ heardIn: id })].flatMap((one) => one?.by ?? []);

/** When the last claim joined a dispute, and until when its arbiters have: that is on the claims, as a whole town can join, and a dispute's row is long. */
interface Heard {
  readonly joinedAt: string | null;
  readonly until: string;
}

function heard({ dispute }: DisputeTables, { key, until }: Pick<DisputeRow, 'key' | 'until'>): Heard {
  const last = dispute.list({ where: { heardIn: key }, order: 'newest', limit: 1 }).rows[0];
  return { joinedAt: last?.openedAt ?? null, until: last && last.until > until ? last.until : until };
}

/** Its reasons in the clear; null where their key was destroyed. */
export type DisputeShown = Omit<DisputeRow, 'reasons'> & Heard & { readonly reasons: string | null };

const opened = (row: DisputeRow, tables: DisputeTables, secrets: Pick<Secrets, 'open'>): DisputeShown => ({
  ...row,
  ...heard(tables, row),
  reasons: secrets.open(row.reasons) ?? null,
});

/** On a proposal's votes, newest first. */
export function disputesOn(
  tables: DisputeTables,
  secrets: Pick<Secrets, 'open'>,
  proposal: string,
  page: { readonly after?: string; readonly limit?: number },
): Page<DisputeShown> {
  return eachShown(tables.dispute.list({ where: { proposal }, order: 'newest', ...page }), (row) =>
    opened(row, tables, secrets),
  );
}

export function disputeShown(
  tables: DisputeTables,
  secrets: Pick<Secrets, 'open'>,
  proposal: string,
  id: string,
): DisputeShown | undefined {
  const row = tables.dispute.get(id);
  return row?.proposal === proposal ? opened(row, tables, secrets) : undefined;
}

/** Whether somebody is to rule on a dispute, and has not said anything yet, or not `since` an instant. */
const awaits = (
  { lot, opinions }: Pick<DisputeRow, 'lot' | 'opinions'>,
  person: string,
  since: string | null = null,
): boolean =>
  (lot as Panel | null)?.arbiters.includes(person) === true &&
  !(opinions as readonly Opinion[]).some(({ arbiter, at }) => arbiter === person && (since === null || at >= since));

/** What an arbiter has still to rule on. */
export const hearingsOf = (
  { dispute }: DisputeTables,
  person: string,
): { readonly proposal: string; readonly dispute: string }[] =>
  [...dispute.scan({ state: 'open' })]
    .filter((row) => awaits(row, person))
    .map(({ key, proposal }) => ({ proposal, dispute: key }));

/** A dispute that an arbiter was drawn for, and has not ruled on. */
export interface AwaitedDispute {
  readonly proposal: string;
  readonly dispute: string;
  readonly title: string;
  readonly until: string;
}

/** Disputes that wait for an arbiter's opinion, or wait for it anew since more was claimed; of a vote that was annulled meanwhile none does. */
export function disputesAwaiting(
  tables: DisputeTables,
  { proposal: proposals }: Pick<GovernanceTables, 'proposal'>,
  person: string,
  most: number,
): AwaitedDispute[] {
  return tables.dispute.list({ where: { state: 'open' }, limit: most }).rows.flatMap((row) => {
    const { key, proposal, round } = row;
    const vote = proposals.get(proposal);
    const { joinedAt, until } = heard(tables, row);
    if (!awaits(row, person, joinedAt) || !vote || vote.round !== round || vote.state === 'annulled') return [];
    return [{ proposal, dispute: key, title: vote.title, until }];
  });
}
