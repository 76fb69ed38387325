// Case files written by a released version. People keep such files for years, so never regenerate them.
import { readFileSync } from 'node:fs';

const stored = (name: string): Buffer => readFileSync(new URL(`./samples/${name}`, import.meta.url));

export const SAMPLE_KEY = String(stored('key')).trim();

/** They have no `.html` ending, so that no formatter touches them. */
export const sample = (kind: 'vote' | 'lot' | 'handover' | 'refusal'): Buffer => stored(`${kind}.case-file`);

/** A judge's copy, with names and statements. It comes from another community than the others. */
export const NAMED_SAMPLE = {
  file: stored('named-dispute.case-file'),
  key: String(stored('named-dispute.key')).trim(),
};

/** A dispute's copy with a photo, a document and a picture that was left out, and the file of its lot. */
export const EVIDENCE_SAMPLE = {
  file: stored('evidence.case-file'),
  ofLot: stored('disputed-lot.case-file'),
  key: String(stored('evidence.key')).trim(),
};

/** A meeting's copy with names: an agreement that was changed the next day, an objection and the approval. */
export const MEETING_SAMPLE = { file: stored('meeting.case-file'), key: String(stored('meeting.key')).trim() };

/** A member's copy of a vote at the council's table, whose first record was disowned. It has event format 7. */
export const TABLE_SAMPLE = { file: stored('table-vote.case-file'), key: String(stored('table-vote.key')).trim() };
