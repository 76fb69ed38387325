// The format of a downloaded documentary: its files, a list of their hashes, and a signature over that list.
import { hash } from 'node:crypto';
import type { Instant } from '#kernel';
import type { Excerpt } from '#history/proofs';
import type { Period } from '../documentary.events.ts';

const FORMAT = 'biolithic-documentary-1';
export const RECORD = 'proof/record.json';
export const SUMS = 'proof/sha256sums.txt';
export const SIGNATURE = 'proof/signature.txt';

/** A file in the zip, or in the folder that it was unpacked to. */
export interface BundledFile {
  /** Always uses `/` as the separator. */
  readonly path: string;
  readonly content: () => Iterable<Uint8Array> | AsyncIterable<Uint8Array>;
}

/** A figure derived from members-only entries, which the download therefore cannot prove. */
export interface StatedFigure {
  /** The log position at which the figure was computed. */
  readonly position: number;
  /** The figure in words, without rounding. */
  readonly text: string;
}

/** The contents of the `RECORD` file. Only the log excerpt is proven; the service merely asserts the rest. */
export interface BundleRecord extends Excerpt {
  readonly documentary: string;
  readonly community: string;
  readonly title: string;
  /** The log position that the pages describe. */
  readonly position: number;
  readonly at: Instant;
  readonly timeZone: string;
  readonly period: Period | null;
  /** The titles of the proposals whose certificates are in the excerpt, by proposal id. */
  readonly titles: Readonly<Record<string, string>>;
  /**
   * The title that was voted on, by the position of each certificate. A proposal can be rewritten between two votes.
   * Downloads from 1.0 lack this.
   */
  readonly votedTitles?: Readonly<Record<number, string>>;
  readonly figures: readonly StatedFigure[];
}

export const textFile = (path: string, text: string): BundledFile => ({ path, content: () => [Buffer.from(text)] });

/** Formats the hashes as `sha256sum` does. */
export const formatChecksums = (sums: ReadonlyMap<string, string>): string =>
  [...sums].map(([path, sum]) => `${sum}  ${path}\n`).join('');

export const signedTextFor = (sums: string | Uint8Array): string => `${FORMAT}\n${hash('sha256', sums, 'base64')}\n`;
