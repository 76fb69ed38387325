// Who may open a file that was removed.
import { getsOriginal } from '#community';
import type { Viewer } from '#kernel';
import type { ReaderOf } from '#runtime';
import type { fileUsesView } from './file-uses.view.ts';

/**
 * Whether a file is gone for a reader who could otherwise open it.
 * @param uses the view as it is now, also for a read of the past
 */
export function isFileGone(uses: ReaderOf<typeof fileUsesView.tables>, viewer: Viewer, hash: string): boolean {
  const file = uses.file.get(hash);
  return file !== undefined && file.state !== 'open' && !getsOriginal(viewer, file.uploaders);
}
