// The evidence that a case file's entries refer to, and the check of the copies that are enclosed in its page.
import { hash as hashOf } from 'node:crypto';
import type { Recorded } from '#kernel';

export const REASONS_LEFT_OUT = ['notAllowed', 'position', 'tooLarge', 'unreadable'] as const;
export type ReasonLeftOut = (typeof REASONS_LEFT_OUT)[number];

export interface ListedEvidence {
  /** The original's SHA-256, in hexadecimal. */
  readonly hash: string;
  /** The log position of the entry that refers to it. */
  readonly position: number;
  /** For a photo, the SHA-256 of the copy without its GPS position, which is enclosed instead. */
  readonly cleaned?: string;
  readonly leftOut?: ReasonLeftOut;
}

interface Mentions {
  readonly evidence?: readonly string[];
  readonly arrival?: Mentions;
  readonly scan?: string;
  readonly hash?: string;
}

/** The hashes of the files that an entry refers to: photos of a load, a statement's files, scanned papers, an attachment. */
export function evidenceIn({ type, data }: Recorded): readonly string[] {
  const { evidence, arrival, scan, hash } = data as Mentions;
  const single = type === 'AttachmentAdded' ? hash : scan;
  return evidence ?? arrival?.evidence ?? (single === undefined ? [] : [single]);
}

/** What people wrote cannot look like this, because the page and the block both escape quotation marks. */
const DATA_URL = '="data:';

/** Only a photo may differ from its original, so each hash is marked with whether it is that of a photo. */
const markHash = (hash: string, isPhoto: boolean): string => `${isPhoto ? 'photo' : 'document'} ${hash}`;

function* hashEnclosedFiles(file: Buffer): Generator<string> {
  for (let at = file.indexOf(DATA_URL); at >= 0; at = file.indexOf(DATA_URL, at + 1)) {
    const url = file.toString('latin1', at + DATA_URL.length, file.indexOf('"', at + DATA_URL.length));
    const hash = hashOf('sha256', Buffer.from(url.slice(url.indexOf(',') + 1), 'base64'));
    yield markHash(hash, /^image\/(jpeg|png|webp);/.test(url));
  }
}

/** Whether the page encloses exactly the listed files, in order, and the entries refer to each of them. */
export function isEvidenceAsListed(
  file: Buffer,
  listed: readonly ListedEvidence[],
  entries: readonly Recorded[],
): boolean {
  const mentions = new Map(entries.map((entry) => [entry.position, evidenceIn(entry)]));
  const enclosed = listed.flatMap(({ hash, cleaned, leftOut }) =>
    leftOut ? [] : markHash(cleaned ?? hash, cleaned !== undefined),
  );
  return (
    listed.every(({ hash, position }) => mentions.get(position)?.includes(hash)) &&
    [...hashEnclosedFiles(file)].join() === enclosed.join()
  );
}
