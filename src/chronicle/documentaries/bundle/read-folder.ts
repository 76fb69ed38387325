// Lists the files in an unpacked documentary.
import { createReadStream } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import type { BundledFile } from './format.ts';

/** Symbolic links and devices are never opened. They read as empty, so they are reported as changed or added. */
export async function filesInFolder(folder: string): Promise<BundledFile[]> {
  const found = await readdir(folder, { recursive: true, withFileTypes: true });
  return found
    .filter((one) => !one.isDirectory())
    .map((one) => {
      const file = join(one.parentPath, one.name);
      const path = relative(folder, file).split(sep).join('/');
      return { path, content: () => (one.isFile() ? createReadStream(file) : []) };
    });
}
