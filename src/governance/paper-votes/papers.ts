// Adds up a vote's paper ballots from the log, and reconciles them with the voters marked as having voted on paper.
import { contentHash } from '#kernel';
import type { WholeLog } from '#runtime';
import { totalPapersIn } from './paper-votes.ts';
import type { Batch, PollingEvent } from './paper-votes.events.ts';
import type { PaperVotes } from '../proposal-state/certificate.ts';

export interface Papers {
  readonly votes: PaperVotes;
  /** How many papers show each choice. A choice appears once for every batch that contains it. */
  readonly choices: readonly (readonly [choice: string, times: number])[];
}

interface StationCounts {
  readonly marked: number;
  readonly papers: number;
  readonly drawn: number;
}

export const hasPaperDiscrepancy = ({ marked, papers, drawn }: StationCounts): boolean =>
  marked !== papers || drawn > 0;

interface Canvassed {
  readonly proposal: string;
  readonly round: number;
  /** The log position of the freeze. The log is read from here to `upTo`, the end of the paper count. */
  readonly from: number;
  readonly upTo: number;
  /** Maps each marked voter to their polling station. */
  readonly marks: ReadonlyMap<string, string>;
}

/** Counts a vote's paper ballots. Returns undefined if the vote had no polling station. */
export function countPaperBallots(
  { proposal, round, from, upTo, marks }: Canvassed,
  log: WholeLog,
): Papers | undefined {
  const stations = new Map<string, StationCounts>();
  const addToStation = (station: string, more: Partial<StationCounts>): void => {
    const { marked, papers, drawn } = stations.get(station) ?? { marked: 0, papers: 0, drawn: 0 };
    stations.set(station, {
      marked: marked + (more.marked ?? 0),
      papers: papers + (more.papers ?? 0),
      drawn: drawn + (more.drawn ?? 0),
    });
  };
  /** The latest figures for each batch. A correction keeps the original batch's place in the order. */
  const last = new Map<string, Batch & { readonly secret?: true }>();
  for (const { type, data } of log.events<PollingEvent>(
    ['StationOpened', 'BatchAgreed', 'BatchCorrected'],
    from,
    upTo,
  )) {
    if (data.proposal !== proposal || data.round !== round) continue;
    if (type === 'StationOpened') addToStation(data.station, {});
    else if (type === 'BatchAgreed' || type === 'BatchCorrected') last.set(`${data.station}/${data.batch}`, data);
  }
  const batches = [...last.values()];
  for (const batch of batches) addToStation(batch.station, { papers: totalPapersIn(batch), drawn: batch.drawn });
  if (stations.size === 0) return undefined;
  for (const station of marks.values()) addToStation(station, { marked: 1 });
  const byStation = [...stations].toSorted(([a], [b]) => (a < b ? -1 : 1));
  const invalid = batches.reduce((sum, batch) => sum + batch.invalid, 0);
  return {
    votes: {
      stations: stations.size,
      marked: marks.size,
      papers: byStation.reduce((sum, [, { papers }]) => sum + papers, 0) - invalid,
      invalid,
      differences: byStation.flatMap(([station, one]) => (hasPaperDiscrepancy(one) ? [{ station, ...one }] : [])),
      // In a secret vote, leave the counts out of the hash. A small batch has so few possible counts that they could be
      // guessed from it.
      hash: contentHash(
        batches.map(({ station, batch, counted, invalid: none, drawn, scan, secret }) => ({
          station,
          batch,
          counted: secret ? null : counted,
          invalid: none,
          drawn,
          scan,
        })),
      ),
    },
    choices: batches.flatMap(({ counted }) => counted.map(({ choice, papers }) => [choice, papers] as const)),
  };
}
