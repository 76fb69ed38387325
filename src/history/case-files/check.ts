// Verifies a case file using only the community's public key.
import { runInNewContext } from 'node:vm';
import { patience, Rejection, type EventCatalogue, type Recorded } from '#kernel';
import {
  parsePublicKey,
  NotProven,
  verifyExcerpt,
  type EntryEvent,
  type Flaw,
  type ProvenExcerpt,
} from '../proofs/index.ts';
import { toRecordedEvent, type Inquiry } from '#runtime';
import { assertBoundedJson } from './bounded-json.ts';
import { isEvidenceAsListed } from './evidence.ts';
import { findContradiction, deriveFindings, type Findings } from './findings.ts';
import { readSignedBlock, type Cover } from './format.ts';
import { caseFileRejections as rejections, MAX_ENTRIES, MAX_VALUES_IN_ENTRIES } from './rejections.ts';

/** The summary of a case file. The file's own page and the verifier both display it. */
export interface Summary extends Cover {
  /** The number of log entries in the file. */
  readonly shown: number;
  readonly findings: Findings;
}

const REFUSALS: Readonly<Record<Flaw, () => Rejection>> = {
  'no-key': rejections.NotAPublicKey,
  malformed: rejections.NotACaseFile,
  'other-key': rejections.CaseFileOtherKey,
  'bad-signature': rejections.CaseFileChanged,
  'not-in-history': rejections.CaseFileNotInHistory,
};

/**
 * Runs `read`, and turns any error into a rejection of the file. A valid signature does not mean valid content: anybody
 * can generate a key and sign nonsense with it.
 */
export function rejectIfUnreadable<R>(read: () => R): R {
  try {
    return read();
  } catch (error) {
    if (error instanceof Rejection) throw error;
    throw error instanceof NotProven ? REFUSALS[error.flaw]() : rejections.NotACaseFile();
  }
}

function toRecorded(catalogue: EventCatalogue, event: EntryEvent, last: number): Recorded {
  const recorded = toRecordedEvent(catalogue, { ...event, attempt: 0, index: 0, recordedAt: event.time });
  if (!recorded || event.position > last) throw rejections.NotACaseFile();
  return recorded;
}

/**
 * Verifies the file's signature and proofs, and recomputes its findings.
 * @param key the public key that the user entered, never one taken from the file
 * @throws Rejection with the reason
 */
export const verifyCaseFile = (file: Buffer, key: string, catalogue: EventCatalogue) =>
  rejectIfUnreadable((): { readonly summary: Summary; readonly excerpt: ProvenExcerpt } => {
    const verifier = parsePublicKey(key);
    const { checkpoint, entries, hashes, ...cover } = readSignedBlock(file, verifier);
    if (entries.length > MAX_ENTRIES) throw rejections.CaseFileTooLarge();
    assertBoundedJson(
      entries.map(([, , text]) => text),
      MAX_VALUES_IN_ENTRIES,
    );
    const excerpt = verifyExcerpt({ checkpoint, entries, hashes }, verifier);
    if (cover.position > excerpt.size) throw rejections.CaseFileNotInHistory();
    const events = excerpt.events.map((event) => toRecorded(catalogue, event, cover.position));
    const findings = deriveFindings(catalogue, events, cover, cover.stated);
    const fault = Object.keys(findings).length === 0 ? 'its subject is not among them' : findContradiction(findings);
    if (fault !== undefined) throw rejections.CaseFileContradicts({ fault });
    if (!isEvidenceAsListed(file, cover.disclosed?.evidence ?? [], events)) throw rejections.CaseFileWrongEvidence();
    return { summary: { ...cover, shown: events.length, findings }, excerpt };
  });

/**
 * The time limit for checking a file. The largest real file takes about a second. The limit stops a crafted file from
 * blocking the worker thread, which also counts votes.
 */
const MAX_CHECK_MS = 10_000;

/** The most characters in a summary, as JSON. The request thread turns it into a page. */
const MAX_SUMMARY_LENGTH = 2_000_000;

export const isSummaryTooLong = (summary: Summary): boolean => JSON.stringify(summary).length > MAX_SUMMARY_LENGTH;

/** Checks an uploaded file in a worker thread, without reading this community's log. */
export const caseFileCheck: Inquiry<{ readonly file: Uint8Array; readonly key: string }, Summary> = {
  name: 'case-file-check',
  confined: { heapMb: 192, tooLarge: rejections.CaseFileTooLarge },
  answer({ catalogue }, { file, key }) {
    function verifyUpload(): Summary {
      const { summary } = verifyCaseFile(Buffer.from(file.buffer, file.byteOffset, file.length), key, catalogue);
      if (isSummaryTooLong(summary)) throw rejections.CaseFileTooLarge();
      return summary;
    }
    return rejectIfUnreadable(
      () => runInNewContext('check()', { check: verifyUpload }, { timeout: patience(MAX_CHECK_MS) }) as Summary,
    );
  },
};
