// Derives a new material's code from its name. The phone and the server must derive the same code.
import { isSameName } from '#engine/kernel/names';
import { slugify } from '#web/kit/slugify.ts';
import type { Named } from './yard.ts';

const checksum = (name: string): string =>
  new TextEncoder()
    .encode(name.trim().toLowerCase())
    .reduce((sum, byte) => (Math.imul(sum, 31) + byte) >>> 0, 0)
    .toString(36);

/** Returns the code of the material with this name, or else a code that is not in the catalogue yet. */
export function materialCodeOf(name: string, catalogue: readonly Named[]): string {
  const known = catalogue.find((one) => isSameName(one.name, name));
  if (known) return known.id;
  const code = slugify(name);
  const isUsable = /[a-z]/.test(code) && !catalogue.some(({ id }) => id === code);
  return isUsable ? code : `${code || 'material'}-${checksum(name)}`;
}
