// The batches of papers at a station: those that two officers have agreed on, and those still being counted.
import { defenceLogView, findEvidence, type EvidenceRow } from '#defence/defence-log';
import type { Visit } from '#web/visit.ts';
import type { PaperCount } from '#governance/paper-votes/paper-votes.events.ts';
import { pollingView, type CorrectionShown } from '#governance/paper-votes/paper-votes.view.ts';
import { currentVoteKey } from '#governance/protocol-status/protocol-status.queries.ts';
import type { AtStation } from './station.ts';

export interface BatchOnPage {
  readonly code: string;
  readonly agreed?: {
    readonly officers: readonly string[];
    readonly papers: number;
    /** The number of papers for each choice. Null in a secret vote. */
    readonly counted: readonly PaperCount[] | null;
    readonly invalid: number;
    readonly drawn: number;
    readonly corrections: readonly CorrectionShown[];
  };
  /** The scan of the agreed count, if it is on file and the reader may see it. */
  readonly scanFile?: EvidenceRow | undefined;
  /** Officers who have entered a count that no other officer has matched yet. Their figures are never shown. */
  readonly enteredBy: readonly string[];
  readonly scan?: string;
}

export async function loadStationBatches(visit: Visit, { row, station }: AtStation): Promise<BatchOnPage[]> {
  const { batch, counting } = await visit.read(pollingView);
  const defence = await visit.read(defenceLogView);
  const vote = currentVoteKey(row);
  const batches = new Map<string, BatchOnPage>();
  for (const one of batch.scan({ vote }))
    if (one.station === station.code)
      batches.set(one.batch, {
        code: one.batch,
        agreed: one,
        enteredBy: [],
        scan: one.scan,
        scanFile: findEvidence(defence, visit.viewer, one.scan),
      });
  for (const { station: at, batch: code, officers, scan } of station.isMine ? counting.scan({ vote }) : [])
    if (at === station.code) batches.set(code, { ...batches.get(code), code, enteredBy: officers, scan });
  return [...batches.values()].toSorted((a, b) => a.code.localeCompare(b.code, 'en', { numeric: true }));
}

/**
 * The lowest batch number not yet in use. Numbering the batches ensures that two officers who start on the same bundle
 * give it the same code.
 */
export function nextBatchCode(batches: readonly BatchOnPage[]): string {
  const taken = new Set(batches.map(({ code }) => code));
  let number = 1;
  while (taken.has(String(number))) number += 1;
  return String(number);
}

/**
 * Whether another officer has already provided the scan of this batch. Two counts match only if they refer to the same
 * scan, so the second officer reuses the first one's.
 */
export const hasOtherOfficersScan = ({ viewer }: Visit, { enteredBy }: BatchOnPage): boolean =>
  enteredBy.some((officer) => officer !== viewer.person);
