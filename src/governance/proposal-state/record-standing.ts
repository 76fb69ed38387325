// How the record of a vote at the council's table stands. Minutes, pages, downloads and the API all ask here.
import { isCarried, type TableVote } from './table-vote.ts';

/** `set-aside`: it was counted, but a veto or a change of the council undid the result. */
export const RECORD_STANDINGS = [
  'unconfirmed',
  'carried',
  'rejected',
  'disowned',
  'taken-back',
  'lapsed',
  'annulled',
  'set-aside',
] as const;
export type RecordStanding = (typeof RECORD_STANDINGS)[number];

/** What the record's own events do not say. The views know it, and minutes read it from the log. */
export interface RecordFate {
  readonly canStillCount?: boolean;
  readonly isAnnulled?: boolean;
  readonly isSetAside?: boolean;
}

export function standingOfRecord(table: TableVote, fate: RecordFate): RecordStanding {
  if (table.state === 'waiting') return fate.canStillCount ? 'unconfirmed' : 'lapsed';
  if (table.state !== 'counted') return table.state;
  if (fate.isAnnulled) return 'annulled';
  if (fate.isSetAside) return 'set-aside';
  return isCarried(table) ? 'carried' : 'rejected';
}

/** What a headline says of a record. `void` is for all that do not count, and never will. */
export type Verdict = 'unconfirmed' | 'carried' | 'rejected' | 'void';

export const verdictOn = (standing: RecordStanding): Verdict =>
  standing === 'unconfirmed' || standing === 'carried' || standing === 'rejected' ? standing : 'void';
