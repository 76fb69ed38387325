// Checking a case file with nothing but a community's public key.
import { runInNewContext } from 'node:vm';
import { Rejection, type EventCatalogue, type Recorded } from '#kernel';
import { keyIn, NotProven, openExcerpt, type EntryEvent, type Flaw, type ProvenExcerpt } from '../proofs/index.ts';
import { recordedOf, type Inquiry } from '#runtime';
import { contradictionIn, findingsOf, type Findings } from './findings.ts';
import { blockIn, type Cover } from './format.ts';
import { caseFileRejections as rejections, MOST_ENTRIES } from './rejections.ts';

/** All that is said about a file, in its own text and by a verifier. */
export interface Summary extends Cover {
  /** How many entries it shows. */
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

/** Anybody can make a key and sign nonsense with it, so any error while reading a file is a fault of the file. */
export function refusingNonsense<R>(read: () => R): R {
  try {
    return read();
  } catch (error) {
    if (error instanceof Rejection) throw error;
    throw error instanceof NotProven ? REFUSALS[error.flaw]() : rejections.NotACaseFile();
  }
}

function recordedIn(catalogue: EventCatalogue, event: EntryEvent, last: number): Recorded {
  const recorded = recordedOf(catalogue, { ...event, attempt: 0, index: 0, recordedAt: event.time });
  if (!recorded || event.position > last) throw rejections.NotACaseFile();
  return recorded;
}

/** @param key as the person who checks has typed it; never one from the file @throws Rejection with the reason */
export const checkFile = (file: Buffer, key: string, catalogue: EventCatalogue) =>
  refusingNonsense((): { readonly summary: Summary; readonly excerpt: ProvenExcerpt } => {
    const verifier = keyIn(key);
    const { checkpoint, entries, hashes, ...cover } = blockIn(file, verifier);
    if (entries.length > MOST_ENTRIES) throw rejections.CaseFileTooLarge();
    const excerpt = openExcerpt({ checkpoint, entries, hashes }, verifier);
    if (cover.position > excerpt.size) throw rejections.CaseFileNotInHistory();
    const events = excerpt.events.map((event) => recordedIn(catalogue, event, cover.position));
    const findings = findingsOf(catalogue, events, cover, cover.stated);
    const fault = Object.keys(findings).length === 0 ? 'its subject is not among them' : contradictionIn(findings);
    if (fault !== undefined) throw rejections.CaseFileContradicts({ fault });
    return { summary: { ...cover, shown: events.length, findings }, excerpt };
  });

/** The largest real file takes about a second. A crafted one must not keep a thread from counting votes. */
const LONGEST_CHECK_MS = 10_000;

/** For uploads, off the thread that serves. It reads nothing of this community's log. `file` is in base64. */
export const caseFileCheck: Inquiry<{ readonly file: string; readonly key: string }, Summary> = {
  name: 'case-file-check',
  answer({ catalogue }, { file, key }) {
    const check = (): Summary => checkFile(Buffer.from(file, 'base64'), key, catalogue).summary;
    return refusingNonsense(() => runInNewContext('check()', { check }, { timeout: LONGEST_CHECK_MS }) as Summary);
  },
};
