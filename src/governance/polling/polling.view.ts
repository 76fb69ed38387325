// Polling stations and the papers counted there, as everybody may see them.
import { instantOf, type Instant } from '#kernel';
import { temporal, view, type Read, type ReaderOf, type RowsOf, type TableReader } from '#runtime';
import { ballotKey, voteKey } from '../proposals/ballots-on-record.ts';
import { CLAIM_FINDINGS, type ClaimEvent, type ClaimFinding } from './claim.ts';
import type { MarkEvent } from './marking.ts';
import type { ObjectionEvent } from './objections.ts';
import type { ProvisionalEvent } from './provisional.ts';
import { papersIn } from './polling.ts';
import type { PollingEvent } from './polling.events.ts';

const tables = {
  /** By `stationKey`; `vote` is the `voteKey` of its round. */
  station: temporal(
    {
      vote: 'text',
      station: 'text',
      name: 'text',
      officers: 'json',
      /** Papers of batches that two officers have agreed on: counted or invalid; and drawn by lot, which do not count. */
      papers: 'integer',
      drawn: 'integer',
    },
    [['vote']],
  ),
  /** Stations, and other officers for them, that one steward names and no second one yet, by `stationKey`: `[{ steward, name, officers }]`. */
  proposedStation: temporal({ vote: 'text', station: 'text', proposals: 'json' }, [['vote']]),
  /** By `stationKey` and the batch's code. */
  batch: temporal(
    {
      vote: 'text',
      station: 'text',
      batch: 'text',
      officers: 'json',
      papers: 'integer',
      counted: 'json?',
      invalid: 'integer',
      drawn: 'integer',
      scan: 'text',
      corrections: 'json',
    },
    [['vote']],
  ),
  /** Batches, and corrections of batches, that have been entered and not agreed on, with who has entered them: keys as of batches. */
  counting: temporal(
    { vote: 'text', station: 'text', batch: 'text', officers: 'json', corrects: 'boolean', scan: 'text' },
    [['vote']],
  ),
  /** Marks, and removals of marks, that wait for a second officer, by `ballotKey`. */
  statedMark: temporal({ vote: 'text', station: 'text', voter: 'text', officer: 'text', says: 'text' }, [
    ['vote', 'station'],
  ]),
  /** Provisional ballots, by `ballotKey`. Grounds are sealed, and the reasons of `findings`: `[{ steward, finding, reason }]`. */
  claim: temporal(
    { vote: 'text', voter: 'text', state: 'text', grounds: 'text', castAt: 'instant', findings: 'json' },
    [['vote'], ['vote', 'state']],
  ),
  /** Rolls that lie open, by proposal. */
  openRoll: temporal({ laidAt: 'instant', until: 'instant', decideBy: 'instant', holds: 'instant' }),
  /** To such rolls, by ObjectionId. The grounds are sealed; `findings` as of claims; those with a `reason` in the place of `reasons` have it in the clear. */
  objection: temporal(
    {
      proposal: 'text',
      by: 'text',
      person: 'text',
      says: 'text',
      state: 'text',
      grounds: 'text',
      madeAt: 'instant',
      findings: 'json',
    },
    [['proposal']],
  ),
};

/** undecided: nobody has decided it in time, and nobody will. Rows say `open` for that, too. */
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

function entered(data: Of<'BatchEntered' | 'CorrectionEntered'>, { counting }: Rows): void {
  const key = batchKey(data);
  const { proposal, round, station, batch, officer, scan } = data;
  const before = (counting.current(key)?.officers ?? []) as readonly string[];
  const officers = [...before.filter((one) => one !== officer), officer];
  if (before.length > 0) counting.change(key, { officers, scan });
  else
    counting.open(key, { vote: voteKey(proposal, round), station, batch, officers, corrects: 'reason' in data, scan });
}

function closeStatedMark({ proposal, round, voter }: MarkEvent['data'], { statedMark }: Rows): void {
  const key = ballotKey(voteKey(proposal, round), voter);
  if (statedMark.current(key)) statedMark.close(key);
}

/** What two officers have found takes the place of what was found before. */
function agreed({ data }: { readonly data: Of<'BatchAgreed' | 'BatchCorrected'> }, rows: Rows) {
  const key = batchKey(data);
  const { proposal, round, station, batch, officers, invalid, drawn, scan, secret } = data;
  const vote = voteKey(proposal, round);
  const papers = papersIn(data);
  const at = rows.station.current(stationKey(vote, station));
  const before = rows.batch.current(key);
  rows.station.change(stationKey(vote, station), {
    papers: (at?.papers ?? 0) - (before?.papers ?? 0) + papers,
    drawn: (at?.drawn ?? 0) - (before?.drawn ?? 0) + drawn,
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
      const before = proposedStation.current(key)?.proposals as readonly StationProposal[] | undefined;
      const proposals = [...(before ?? []).filter((one) => one.steward !== steward), { steward, name, officers }];
      if (before) proposedStation.change(key, { proposals });
      else proposedStation.open(key, { vote, station, proposals });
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
      const key = ballotKey(vote, voter);
      if (statedMark.current(key)) statedMark.change(key, { station, officer, says });
      else statedMark.open(key, { vote, station, voter, officer, says });
    },
    VoterMarked: ({ data }, rows) => closeStatedMark(data, rows),
    VoterMarkStruck: ({ data }, rows) => closeStatedMark(data, rows),
    BatchEntered: ({ data }, rows) => entered(data, rows),
    CorrectionEntered: ({ data }, rows) => entered(data, rows),
    BatchAgreed(event, rows) {
      const { row, key } = agreed(event, rows);
      rows.batch.open(key, { ...row, corrections: [] });
    },
    BatchCorrected(event, rows) {
      const { row, key } = agreed(event, rows);
      const { officers, reasons, secret } = event.data;
      const before = (rows.batch.current(key)?.corrections ?? []) as readonly CorrectionShown[];
      rows.batch.change(key, {
        ...row,
        corrections: [...before, { officers, reasons: secret ? null : reasons, at: instantOf(event.time) }],
      });
    },
    RollLaidOpen({ data: { proposal, until, decideBy, holds }, time }, rows) {
      const row = { laidAt: instantOf(time), until, decideBy, holds };
      if (rows.openRoll.current(proposal)) rows.openRoll.change(proposal, row);
      else rows.openRoll.open(proposal, row);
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
      const before = (rows.objection.current(objection)?.findings ?? []) as readonly ObjectionFound[];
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
      const before = (rows.claim.current(key)?.findings ?? []) as readonly FindingShown[];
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
