// The fingerprints of what the events of each format look like. A release moves its format to `released`.
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { catalogue } from '#registry.ts';

export type Formats = Readonly<Record<'released' | 'unreleased', Readonly<Record<number, string>>>>;

export const FORMATS_FILE = new URL('./event-formats.json', import.meta.url);

export const readFormats = (): Formats => JSON.parse(readFileSync(FORMATS_FILE, 'utf8'));

/** @param schemas the text of event-schemas.json */
export function fingerprintOf(schemas: string): string {
  const wireNames = catalogue.types().flatMap((type) => catalogue.wireNamesOf(type));
  const shapes = JSON.stringify([wireNames.toSorted(), JSON.parse(schemas)], (key, value) =>
    ['description', '$comment'].includes(key) && typeof value === 'string' ? undefined : value,
  );
  return hash('sha256', shapes).slice(0, 16);
}

/** @throws Error if that would change a released format */
export function withFingerprint({ released }: Formats, format: number, fingerprint: string): Formats {
  if (!(format in released)) return { released, unreleased: { [format]: fingerprint } };
  if (released[format] === fingerprint) return { released, unreleased: {} };
  throw new Error(
    `The events have changed, but format ${format} is released. Raise EVENT_FORMAT in src/engine/event-log/event-format.ts, and run this again.`,
  );
}
