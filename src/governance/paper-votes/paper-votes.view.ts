// The view of polling stations, paper counts, provisional ballots and objections to the roll.
import { instantOf, type Instant } from '#kernel';
import {
  temporal,
  view,
  json,
  nullable,
  oneOf,
  type Read,
  type ReaderOf,
  type RowsOf,
  type TableReader,
} from '#runtime';
import { ballotKey, voteKey } from '../voting/vote-key.ts';
import { CLAIM_FINDINGS, type ClaimEvent, type ClaimFinding } from './claim.ts';
import type { MarkEvent, MarkSays } from '../voting/paper-mark.ts';
import type { ObjectionEvent, ObjectionKind } from './objections.ts';
import type { ProvisionalEvent } from './provisional.ts';
import { totalPapersIn } from './paper-votes.ts';
import type { PollingEvent, PaperCount } from './paper-votes.events.ts';

const tables = {
  /** Keyed by `stationKey`. `vote` is the round's `voteKey`. */
  station: temporal(
    {
      vote: 'text',
      station: 'text',
      name: 'text',
      officers: json<readonly string[]>(),
      /** The number of papers in agreed batches, including invalid ones. */
      papers: 'integer',
      drawn: 'integer',
    },
    [['vote']],
  ),
  /** Nominations waiting for a second steward, keyed by `stationKey`. */
  proposedStation: temporal({ vote: 'text', station: 'text', proposals: json<readonly StationProposal[]>() }, [
    ['vote'],
  ]),
  /** Agreed batches, keyed by `batchKey`. */
  batch: temporal(
    {
      vote: 'text',
      station: 'text',
      batch: 'text',
      officers: json<readonly string[]>(),
      papers: 'integer',
      counted: nullable(json<readonly PaperCount[]>()),
      invalid: 'integer',
      drawn: 'integer',
      scan: 'text',
      corrections: json<readonly CorrectionShown[]>(),
    },
    [['vote']],
  ),
  /** Counts and corrections that are not yet agreed, with the officers who entered them. Keyed by `batchKey`. */
  counting: temporal(
    {
      vote: 'text',
      station: 'text',
      batch: 'text',
      officers: json<readonly string[]>(),
      corrects: 'boolean',
      scan: 'text',
    },
    [['vote']],
  ),
  /**
   * One officer's reports that a voter has voted on paper, or was marked by mistake, which a second officer has yet to
   * confirm. Keyed by `ballotKey`.
   */
  statedMark: temporal({ vote: 'text', station: 'text', voter: 'text', officer: 'text', says: oneOf<MarkSays>() }, [
    ['vote', 'station'],
  ]),
  /** Provisional ballots, keyed by `ballotKey`. Grounds and reasons are encrypted. */
  claim: temporal(
    {
      vote: 'text',
      voter: 'text',
      state: oneOf<'open' | ClaimFinding>(),
      grounds: 'text',
      castAt: 'instant',
      findings: json<readonly FindingShown[]>(),
    },
    [['vote'], ['vote', 'state']],
  ),
  /** Rolls opened for inspection, keyed by proposal. */
  openRoll: temporal({ laidAt: 'instant', until: 'instant', decideBy: 'instant', holds: 'instant' }),
  /**
   * Objections to rolls, keyed by ObjectionId. The grounds and each finding's `reasons` are encrypted. Older findings
   * have an unencrypted `reason` instead.
   */
  objection: temporal(
    {
      proposal: 'text',
      by: 'text',
      person: 'text',
      says: oneOf<ObjectionKind>(),
      state: oneOf<'open' | ClaimFinding>(),
      grounds: 'text',
      madeAt: 'instant',
      findings: json<readonly ObjectionFound[]>(),
    },
    [['proposal']],
  ),
};

/**
 * The states of a claim or objection. `undecided` means that the deadline passed without a decision. It is never
 * stored: queries derive it for rows that are still `open`.
 */
export const CLAIM_STATES = ['open', ...CLAIM_FINDINGS, 'undecided'] as const;
export type ClaimState = (typeof CLAIM_STATES)[number];

export interface FindingShown {
  readonly steward: string;
  readonly finding: ClaimFinding;
  readonly reason: string;
}

export type ObjectionFound = Omit<FindingShown, 'reason'> & {
  readonly reasons?: string;
  readonly reason?: string | undefined;
};

export interface StationProposal {
  readonly steward: string;
  readonly name: string;
  readonly officers: readonly string[];
}

export const stationKey = (vote: string, station: string): string => `${vote}/${station}`;

type Rows = RowsOf<typeof tables>;
type Of<K extends PollingEvent['type']> = Extract<PollingEvent, { type: K }>['data'];

export interface CorrectionShown {
  readonly officers: readonly string[];
  readonly reasons: readonly string[] | null;
  readonly at: Instant;
}

const batchKey = ({ proposal, round, station, batch }: Of<'BatchEntered' | 'BatchAgreed'>): string =>
  `${stationKey(voteKey(proposal, round), station)}/${batch}`;

function recordPendingCount(data: Of<'BatchEntered' | 'CorrectionEntered'>, { counting }: Rows): void {
  const key = batchKey(data);
  const { proposal, round, station, batch, officer, scan } = data;
  const before = counting.current(key)?.officers ?? [];
  const officers = [...before.filter((one) => one !== officer), officer];
  if (before.length > 0) counting.change(key, { officers, scan });
  else
    counting.open(key, { vote: voteKey(proposal, round), station, batch, officers, corrects: 'reason' in data, scan });
}

function clearPendingMark({ proposal, round, voter }: MarkEvent['data'], { statedMark }: Rows): void {
  const key = ballotKey(voteKey(proposal, round), voter);
  if (statedMark.current(key)) statedMark.close(key);
}

/** Updates the station's totals with newly agreed figures, replacing any earlier ones, and returns the batch's row. */
function applyAgreedCount({ data }: { readonly data: Of<'BatchAgreed' | 'BatchCorrected'> }, rows: Rows) {
  const key = batchKey(data);
  const { proposal, round, station, batch, officers, invalid, drawn, scan, secret } = data;
  const vote = voteKey(proposal, round);
  const papers = totalPapersIn(data);
  const at = rows.station.require(stationKey(vote, station));
  const before = rows.batch.current(key);
  rows.station.change(stationKey(vote, station), {
    papers: at.papers - (before?.papers ?? 0) + papers,
    drawn: at.drawn - (before?.drawn ?? 0) + drawn,
  });
  rows.counting.close(key);
  return {
    key,
    row: { vote, station, batch, officers, papers, counted: secret ? null : data.counted, invalid, drawn, scan },
  };
}

export const pollingView = view<PollingEvent | MarkEvent | ProvisionalEvent | ClaimEvent | ObjectionEvent>()({
  name: 'polling',
  version: 5,
  tables,
  project: {
    StationProposed({ data: { proposal, round, station, steward, name, officers } }, { proposedStation }) {
      const vote = voteKey(proposal, round);
      const key = stationKey(vote, station);
      const before = proposedStation.current(key)?.proposals;
      const proposals = [...(before ?? []).filter((one) => one.steward !== steward), { steward, name, officers }];
      proposedStation.put(key, { vote, station, proposals });
    },
    StationOpened({ data: { proposal, round, station, name, officers } }, rows) {
      const vote = voteKey(proposal, round);
      const key = stationKey(vote, station);
      if (rows.station.current(key)) rows.station.change(key, { name, officers });
      else rows.station.open(key, { vote, station, name, officers, papers: 0, drawn: 0 });
      if (rows.proposedStation.current(key)) rows.proposedStation.close(key);
    },
    MarkStated({ data: { proposal, round, station, voter, officer, says } }, { statedMark }) {
      const vote = voteKey(proposal, round);
      statedMark.put(ballotKey(vote, voter), { vote, station, voter, officer, says });
    },
    VoterMarked: ({ data }, rows) => clearPendingMark(data, rows),
    VoterMarkStruck: ({ data }, rows) => clearPendingMark(data, rows),
    BatchEntered: ({ data }, rows) => recordPendingCount(data, rows),
    CorrectionEntered: ({ data }, rows) => recordPendingCount(data, rows),
    BatchAgreed(event, rows) {
      const { row, key } = applyAgreedCount(event, rows);
      rows.batch.open(key, { ...row, corrections: [] });
    },
    BatchCorrected(event, rows) {
      const { row, key } = applyAgreedCount(event, rows);
      const { officers, reasons, secret } = event.data;
      const before = rows.batch.require(key).corrections;
      rows.batch.change(key, {
        ...row,
        corrections: [...before, { officers, reasons: secret ? null : reasons, at: instantOf(event.time) }],
      });
    },
    RollLaidOpen({ data: { proposal, until, decideBy, holds }, time }, rows) {
      rows.openRoll.put(proposal, { laidAt: instantOf(time), until, decideBy, holds });
    },
    ObjectionMade({ data: { proposal, objection, by, person, says, grounds }, time }, rows) {
      rows.objection.open(objection, {
        proposal,
        by,
        person,
        says,
        state: 'open',
        grounds,
        madeAt: instantOf(time),
        findings: [],
      });
    },
    ObjectionJudged({ data: { objection, steward, finding, reasons, reason } }, rows) {
      const before = rows.objection.require(objection).findings;
      rows.objection.change(objection, {
        findings: [...before, { steward, finding, ...(reasons === undefined ? { reason } : { reasons }) }],
      });
    },
    ObjectionSettled: ({ data: { objection, finding } }, rows) => rows.objection.change(objection, { state: finding }),
    ProvisionalBallotCast({ data: { proposal, round, voter, grounds }, time }, rows) {
      const vote = voteKey(proposal, round);
      const key = ballotKey(vote, voter);
      const row = { grounds, castAt: instantOf(time) };
      if (rows.claim.current(key)) rows.claim.change(key, row);
      else rows.claim.open(key, { vote, voter, state: 'open', ...row, findings: [] });
    },
    ClaimJudged({ data: { proposal, round, voter, steward, finding, reason } }, rows) {
      const key = ballotKey(voteKey(proposal, round), voter);
      const before = rows.claim.require(key).findings;
      rows.claim.change(key, { findings: [...before, { steward, finding, reason }] });
    },
    ClaimSettled: ({ data: { proposal, round, voter, finding } }, rows) =>
      rows.claim.change(ballotKey(voteKey(proposal, round), voter), { state: finding }),
  },
});

export type PollingTables = ReaderOf<typeof tables>;
export type StationRow = PollingTables['station'] extends TableReader<infer C> ? Read<C> : never;
export type ClaimRow = PollingTables['claim'] extends TableReader<infer C> ? Read<C> : never;
export type ObjectionRow = PollingTables['objection'] extends TableReader<infer C> ? Read<C> : never;
