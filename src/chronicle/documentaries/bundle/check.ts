// Verifies a downloaded documentary using only the community's public key.
import { createHash } from 'node:crypto';
import { decideVoteOutcome, type CharterEvent } from '#community';
import type { Certificate, ProposalEvent } from '#governance';
import type { EventCatalogue, Recorded } from '#kernel';
import { NotProven, verifyExcerpt, verifyNote, type VerifierKey } from '#history/proofs';
import { toRecordedEvent } from '#runtime';
import type { StoryEvent } from '../../stories/index.ts';
import { RECORD, SIGNATURE, signedTextFor, SUMS, type BundledFile, type BundleRecord } from './format.ts';

export interface Alteration {
  readonly path: string;
  readonly how: 'changed' | 'missing' | 'added';
}

export interface CheckedBundle {
  readonly record: BundleRecord;
  /** How many files the signature covers. */
  readonly files: number;
  /** Files that an operating system has left in the folder. No page loads them. */
  readonly ignored: readonly string[];
  /** The proven entries, in log order. */
  readonly events: readonly Recorded<ProposalEvent | CharterEvent | StoryEvent>[];
}

/** The size limit, in bytes, for the three proof files, which are read into memory. */
const MAX_PROOF_BYTES = 64 * 1024 * 1024;
/**
 * The shape of the signature file: two lines of signed text, a blank line and one signature. A second signature is
 * refused, because anybody could append one.
 */
const NOTE = /^[^\n]+\n[^\n]+\n\n[^\n]+\n$/;
const SUM = /^([0-9a-f]{64}) {2}(.+)$/gm;
const SYSTEM_FILES = ['.DS_Store', '._.DS_Store', 'Thumbs.db', 'desktop.ini'];

async function readProofFile({ path, content }: BundledFile): Promise<Buffer> {
  const pieces: Uint8Array[] = [];
  let size = 0;
  for await (const piece of content()) {
    size += piece.length;
    if (size > MAX_PROOF_BYTES) throw new NotProven('malformed', `${path} is too large`);
    pieces.push(piece);
  }
  return Buffer.concat(pieces);
}

async function sha256Of({ content }: Pick<BundledFile, 'content'>): Promise<string> {
  const sum = createHash('sha256');
  for await (const piece of content()) sum.update(piece);
  return sum.digest('hex');
}

/** Strips a common top-level folder from the paths. Unzipping or re-zipping often adds one. */
function stripWrapperFolder(files: readonly BundledFile[]): readonly BundledFile[] {
  const wrapper = files.find(({ path }) => path.endsWith(`/${SIGNATURE}`))?.path.slice(0, -SIGNATURE.length);
  if (wrapper === undefined || !files.every(({ path }) => path.startsWith(wrapper))) return files;
  return files.map((file) => ({ ...file, path: file.path.slice(wrapper.length) }));
}

/**
 * Whether the operating system added this file. On a USB stick, for example, macOS puts `._name` beside each file and
 * folder.
 */
function isSystemFile(path: string, expected: readonly string[]): boolean {
  const folder = path.slice(0, path.lastIndexOf('/') + 1);
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (SYSTEM_FILES.includes(name)) return expected.some((one) => one.startsWith(folder));
  return name.startsWith('._') && expected.some((one) => `${one}/`.startsWith(`${folder}${name.slice(2)}/`));
}

function verifyEvents(record: BundleRecord, key: VerifierKey, catalogue: EventCatalogue): CheckedBundle['events'] {
  return verifyExcerpt(record, key).events.map((entry) => {
    const event = toRecordedEvent(catalogue, { ...entry, attempt: 0, index: 0, recordedAt: entry.time });
    if (!event) throw new NotProven('malformed', `entry ${entry.position} is void, or unknown to this version`);
    const certificate = event.type === 'ProposalCertified' ? (event.data as Certificate) : undefined;
    if (certificate && 'yes' in certificate && decideVoteOutcome(certificate.rule, certificate) !== certificate.outcome)
      throw new NotProven('malformed', `the votes in entry ${entry.position} do not give its outcome`);
    return event as CheckedBundle['events'][number];
  });
}

/**
 * Verifies the signature, every file's hash and the log entries. Nothing is parsed until the signature is verified.
 * @param key the public key that the user supplied, never one taken from the files
 * @returns the checked bundle, or the list of altered files if there are any
 * @throws NotProven
 */
export async function checkBundle(
  found: readonly BundledFile[],
  key: VerifierKey,
  catalogue: EventCatalogue,
): Promise<CheckedBundle | { readonly alterations: readonly Alteration[] }> {
  const byPath = Map.groupBy(stripWrapperFolder(found), ({ path }) => path);
  const signature = byPath.get(SIGNATURE)?.[0];
  const list = byPath.get(SUMS)?.[0];
  if (!signature || !list)
    throw new NotProven('malformed', `${signature ? SUMS : SIGNATURE} is missing, so nothing can be checked`);
  const note = String(await readProofFile(signature));
  const listed = await readProofFile(list);
  if (!NOTE.test(note)) return { alterations: [{ path: SIGNATURE, how: 'changed' }] };
  if (verifyNote(note, key) !== signedTextFor(listed)) return { alterations: [{ path: SUMS, how: 'changed' }] };

  const sums = new Map([...String(listed).matchAll(SUM)].map(([, sum, path]) => [path as string, sum]));
  const alterations: Alteration[] = [];
  let recorded: Buffer | undefined;
  for (const [path, sum] of sums) {
    const [file] = byPath.get(path) ?? [];
    // Keep the bytes of record.json instead of reading the file twice, so that we parse exactly what we hashed.
    const whole = file && path === RECORD ? (recorded = await readProofFile(file)) : undefined;
    if (!file) alterations.push({ path, how: 'missing' });
    else if ((await sha256Of(whole ? { content: () => [whole] } : file)) !== sum)
      alterations.push({ path, how: 'changed' });
  }
  const expected = [...sums.keys(), SUMS, SIGNATURE];
  // A zip can hold two files with the same name. Duplicates count as added files.
  const others = [...byPath].flatMap(([path, files]) => files.slice(expected.includes(path) ? 1 : 0).map(() => path));
  const { ignored = [], added = [] } = Object.groupBy(others, (path) =>
    isSystemFile(path, expected) ? 'ignored' : 'added',
  );
  alterations.push(...added.map((path) => ({ path, how: 'added' as const })));
  if (alterations.length > 0) return { alterations };
  if (!recorded) throw new NotProven('malformed', `${RECORD} is not among the signed files`);
  const record = JSON.parse(String(recorded)) as BundleRecord;
  return { record, files: sums.size, ignored, events: verifyEvents(record, key, catalogue) };
}
