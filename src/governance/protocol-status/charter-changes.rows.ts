// Records the revision at which each part of the charter last changed, so that proposers can be warned when their text
// is out of date.
import {
  FOUNDING_RULES,
  settingsChangedBy,
  type CharterPart,
  type Rules,
  type TrackedPart,
  trackedPartOf,
  type Body,
} from '#community';
import { type Instant, instantOf } from '#kernel';
import { temporal, json, type ReaderOf, type RowsOf, oneOf } from '#runtime';
import { findChangeSince, type Proposed } from '../proposal-state/charter-changes.ts';

export const charterChangeTables = {
  /** Keyed by the part's `TrackedPart` name. `by` is the proposal that changed it, or null if it expired. */
  movedPart: temporal({ movedTo: 'integer', by: 'text?' }),
  /** Who voted on a protocol last, by its code. */
  lastVote: temporal({ decidedBy: oneOf<Body>() }),
  /** One row, with the rules in force. `roomVotesSince` is null while they allow no votes in the room. */
  charterRules: temporal({ rules: json<Rules>(), roomVotesSince: 'instant?' }),
};

type Rows = RowsOf<typeof charterChangeTables>;
type Tables = ReaderOf<typeof charterChangeTables>;

const ONLY_ROW = 'rules';

export const rulesInForce = (tables: Tables): Rules => tables.charterRules.get(ONLY_ROW)?.rules ?? FOUNDING_RULES;

export const findRoomVotesStart = (tables: Tables): Instant | null =>
  tables.charterRules.get(ONLY_ROW)?.roomVotesSince ?? null;

export function recordRules(rows: Rows, rules: Rules, time: number): void {
  const since = rows.charterRules.current(ONLY_ROW)?.roomVotesSince ?? instantOf(time);
  rows.charterRules.put(ONLY_ROW, { rules, roomVotesSince: rules.roomVotes ? since : null });
}

/** Records that a part of the charter has changed. */
export function recordCharterChange(rows: Rows, touched: TrackedPart, movedTo: number, by: string | null): void {
  rows.movedPart.put(touched, { movedTo, by });
}

export function recordRulesChange(rows: Rows, rules: Rules, movedTo: number, by: string, time: number): void {
  for (const setting of settingsChangedBy(rules, rows.charterRules.current(ONLY_ROW)?.rules ?? FOUNDING_RULES))
    recordCharterChange(rows, `setting ${setting}`, movedTo, by);
  recordCharterChange(rows, 'rules', movedTo, by);
  recordRules(rows, rules, time);
}

/**
 * Records that a part of the charter has expired. Does nothing for an unratified emergency decision, because its
 * enactment was not recorded as a change either.
 */
export function recordCharterExpiry(rows: Rows, touched: CharterPart, movedTo: number, proposal: string): void {
  const parts = [touched, trackedPartOf(touched, { council: true })];
  const part = parts.find((one) => rows.movedPart.current(one)?.by === proposal);
  if (part) recordCharterChange(rows, part, movedTo, null);
}

/** Whether a vote since this text was written has made a change that stands in its way. */
export function isBasedOnOutdatedCharter(
  tables: Tables,
  text: Proposed & { readonly writtenAgainst: number },
): boolean {
  const history = { rules: rulesInForce(tables), lastChangeOf: (part: TrackedPart) => tables.movedPart.get(part) };
  return findChangeSince(history, text, text.writtenAgainst) !== undefined;
}
