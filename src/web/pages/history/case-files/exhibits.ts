// Chooses the evidence for a copy with names, and prepares each file to be enclosed in its page.
import { hash as hashOf } from 'node:crypto';
import { evidenceIn, type ListedEvidence, type ReasonLeftOut, type Selection } from '#history/case-files';
import { detectCameraFormat, extensionOf } from '#community';
import type { EvidenceFiles } from '#community/evidence/evidence.service.ts';
import { defenceLogView, fileUsesView, findEvidence, isFileGone, type EvidenceRow } from '#defence/defence-log';
import { Rejection, type Recorded } from '#kernel';
import { BlobDamaged } from '#runtime';
import type { Visit } from '#web/visit.ts';

export interface Exhibit {
  readonly hash: string;
  readonly entry: Recorded;
  /** Undefined if the reader may not open the file. */
  readonly row: EvidenceRow | undefined;
}

export interface Enclosure extends Exhibit, Pick<ListedEvidence, 'cleaned' | 'leftOut'> {
  /** Omitted if the file is left out. */
  readonly content?: { readonly type: string; readonly bytes: Buffer };
}

/** The bytes that an enclosure adds to a case file besides its content: markup, sentences and a hash. */
const BYTES_AROUND_CONTENT = 1_024;

const bytesToEnclose = (size: number): number => 4 * Math.ceil(size / 3) + BYTES_AROUND_CONTENT;

/**
 * The files that belong to the dispute, in log order. Photos of earlier handovers do not, unless the whole lot is
 * disputed, and neither do attachments that were removed from a proposal.
 * @param attached the hashes of the proposal's present attachments
 */
export async function listExhibits(
  visit: Visit,
  { entries, story }: Selection,
  attached: readonly string[],
): Promise<Exhibit[]> {
  const [defence, uses] = await Promise.all([visit.read(defenceLogView), visit.readPresent(fileUsesView)]);
  const inStory = new Set(story);
  const belongs = (entry: Recorded, hash: string): boolean =>
    entry.type === 'AttachmentAdded'
      ? attached.includes(hash)
      : inStory.has(entry.position) || entry.type.startsWith('Batch');
  const findRow = (entry: Recorded, hash: string): EvidenceRow | undefined => {
    if (isFileGone(uses, visit.viewer, hash)) return undefined;
    // Whoever sees a case may open its files. All other evidence is for members.
    return entry.type.startsWith('Case') ? defence.evidence.get(hash) : findEvidence(defence, visit.viewer, hash);
  };
  const mentions = entries.flatMap((entry) =>
    evidenceIn(entry).flatMap((hash) => (belongs(entry, hash) ? { hash, entry, row: findRow(entry, hash) } : [])),
  );
  return [...Map.groupBy(mentions, ({ hash }) => hash).values()].flatMap(
    (ofFile) => ofFile.find(({ row }) => row) ?? ofFile.slice(0, 1),
  );
}

/** One lost file must not keep the parties from their case file. */
function ignoreLostFile(error: unknown): undefined {
  if (!(error instanceof Rejection || error instanceof BlobDamaged)) throw error;
}

/** Cameras write their position into formats that we cannot clean, and a file of unknown type may be one of those. */
const mayHoldPosition = ({ mediaType }: EvidenceRow): boolean =>
  /^(image|video)\//.test(mediaType) || extensionOf(mediaType) === 'bin';

async function enclose(files: EvidenceFiles, exhibit: Exhibit, room: number): Promise<Enclosure> {
  const { hash, row } = exhibit;
  const without = (leftOut: ReasonLeftOut): Enclosure => ({ ...exhibit, leftOut });
  if (!row) return without('notAllowed');
  if (bytesToEnclose(row.size) > room) return without('tooLarge');
  const read = await files.readCleaned(hash).catch(ignoreLostFile);
  if (!read) return without('unreadable');
  if (!Buffer.isBuffer(read)) return { ...exhibit, content: read, cleaned: hashOf('sha256', read.bytes) };
  if (mayHoldPosition(row) || detectCameraFormat(read)) return without('position');
  return { ...exhibit, content: { type: row.mediaType, bytes: read } };
}

/** Fills `room` bytes with the smallest files first, so that as many as possible fit, whichever side attached them. */
export async function encloseExhibits(
  files: EvidenceFiles,
  exhibits: readonly Exhibit[],
  room: number,
): Promise<Enclosure[]> {
  const enclosures: Enclosure[] = [];
  let left = room;
  for (const exhibit of exhibits.toSorted((a, b) => (a.row?.size ?? 0) - (b.row?.size ?? 0))) {
    const enclosure = await enclose(files, exhibit, left);
    left -= enclosure.content ? bytesToEnclose(enclosure.content.bytes.length) : 0;
    enclosures[exhibits.indexOf(exhibit)] = enclosure;
  }
  return enclosures;
}
