// What a vote's papers add up to, from the log alone, held against the persons who were marked as having voted on paper.
import { contentHash } from '#kernel';
import type { WholeLog } from '#runtime';
import { papersIn } from './polling.ts';
import type { Batch, PollingEvent } from './polling.events.ts';
import type { PaperVotes } from '../voting/certificate.ts';

export interface Papers {
  readonly votes: PaperVotes;
  /** How many papers make which choice, batch by batch. */
  readonly choices: readonly (readonly [choice: string, times: number])[];
}

interface Found {
  readonly marked: number;
  readonly papers: number;
  readonly drawn: number;
}

export const differs = ({ marked, papers, drawn }: Found): boolean => marked !== papers || drawn > 0;

interface Canvassed {
  readonly proposal: string;
  readonly round: number;
  /** After its freeze, up to the end of its canvass. */
  readonly from: number;
  readonly upTo: number;
  /** Polling station by person marked. */
  readonly marks: ReadonlyMap<string, string>;
}

/** undefined where the vote had no polling station. */
export function papersOf({ proposal, round, from, upTo, marks }: Canvassed, log: WholeLog): Papers | undefined {
  const stations = new Map<string, Found>();
  const add = (station: string, more: Partial<Found>): void => {
    const { marked, papers, drawn } = stations.get(station) ?? { marked: 0, papers: 0, drawn: 0 };
    stations.set(station, {
      marked: marked + (more.marked ?? 0),
      papers: papers + (more.papers ?? 0),
      drawn: drawn + (more.drawn ?? 0),
    });
  };
  /** What was found last takes the place of what it corrects, in its order. */
  const last = new Map<string, Batch & { readonly secret?: true }>();
  for (const { type, data } of log.events<PollingEvent>(
    ['StationOpened', 'BatchAgreed', 'BatchCorrected'],
    from,
    upTo,
  )) {
    if (data.proposal !== proposal || data.round !== round) continue;
    if (type === 'StationOpened') add(data.station, {});
    else if (type === 'BatchAgreed' || type === 'BatchCorrected') last.set(`${data.station}/${data.batch}`, data);
  }
  const batches = [...last.values()];
  for (const batch of batches) add(batch.station, { papers: papersIn(batch), drawn: batch.drawn });
  if (stations.size === 0) return undefined;
  for (const station of marks.values()) add(station, { marked: 1 });
  const byStation = [...stations].toSorted(([a], [b]) => (a < b ? -1 : 1));
  const invalid = batches.reduce((sum, batch) => sum + batch.invalid, 0);
  return {
    votes: {
      stations: stations.size,
      marked: marks.size,
      papers: byStation.reduce((sum, [, { papers }]) => sum + papers, 0) - invalid,
      invalid,
      differences: byStation.flatMap(([station, one]) => (differs(one) ? [{ station, ...one }] : [])),
      // Of few papers a hash would tell what they say: whoever tries the few things that it can be has found it.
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
