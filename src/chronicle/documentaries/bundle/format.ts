// A downloaded documentary: its files, a list of their hashes, and a signature over that list. docs/formats.md describes it.
import { hash } from 'node:crypto';
import type { Instant } from '#kernel';
import type { Excerpt } from '#history/proofs';
import type { Period } from '../documentary.events.ts';

export const FORMAT = 'biolithic-documentary-1';
export const RECORD = 'proof/record.json';
export const SUMS = 'proof/sha256sums.txt';
export const SIGNATURE = 'proof/signature.txt';

/** A file in the zip, or in the folder that it was unpacked to. */
export interface BundledFile {
  /** With `/` between folders. */
  readonly path: string;
  readonly content: () => Iterable<Uint8Array> | AsyncIterable<Uint8Array>;
}

/** A figure that rests on entries which only members may see. */
export interface StatedFigure {
  /** The position of the log that it is as of. */
  readonly position: number;
  /** As the pages say it. */
  readonly text: string;
}

/** What `RECORD` holds. All but the excerpt is the service's word. */
export interface BundleRecord extends Excerpt {
  readonly documentary: string;
  readonly community: string;
  readonly title: string;
  /** The moment that the pages describe. */
  readonly position: number;
  readonly at: Instant;
  readonly timeZone: string;
  readonly period: Period | null;
  /** Of the proposals whose certificates are among the entries, by id. */
  readonly titles: Readonly<Record<string, string>>;
  readonly figures: readonly StatedFigure[];
}

export const textFile = (path: string, text: string): BundledFile => ({ path, content: () => [Buffer.from(text)] });

/** As `sha256sum` writes it. */
export const sumsText = (sums: ReadonlyMap<string, string>): string =>
  [...sums].map(([path, sum]) => `${sum}  ${path}\n`).join('');

export const signedTextFor = (sums: string | Uint8Array): string => `${FORMAT}\n${hash('sha256', sums, 'base64')}\n`;
