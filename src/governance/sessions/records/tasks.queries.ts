// How an agreement stands if it is the task of a council's decision.
import type { Instant } from '#kernel';
import type { RecordStanding } from '../../proposal-state/record-standing.ts';
import type { AgreementRow } from '../minutes/minutes.queries.ts';
import { readRecordStanding, type RecordTables } from './standing.ts';

export interface AgreementShown extends AgreementRow {
  /** How its meeting's record of its decision stands. Null if it is no decision's task. */
  readonly vote: RecordStanding | null;
}

/** A task is agreed, and somebody's to do, only if its vote carried. */
export const isAgreed = ({ vote }: AgreementShown): boolean => vote === null || vote === 'carried';

function readVoteOf(tables: RecordTables, { session, decision }: AgreementRow, now: Instant): RecordStanding | null {
  if (decision === null) return null;
  const [table] = [...tables.governance.tableVote.scan({ session })]
    .filter(({ proposal }) => proposal === decision)
    .toSorted((a, b) => b.round - a.round);
  // Another meeting's record may have replaced this one's.
  return table ? readRecordStanding(tables, table, now) : 'lapsed';
}

export function showAgreement(tables: RecordTables, row: AgreementRow, now: Instant): AgreementShown {
  const shown = { ...row, vote: readVoteOf(tables, row, now) };
  return isAgreed(shown) ? shown : { ...shown, who: null, due: null };
}
