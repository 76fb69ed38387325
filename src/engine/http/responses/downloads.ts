// The queue that all large downloads share, except documentaries.
import type { FastifyReply } from 'fastify';
import { callerOf } from '../auth/caller.ts';
import { DownloadQueue, type Download } from './download-queue.ts';

/** The largest file, a case file full of evidence, takes 24 MB. */
const MAX_OPEN = 8;

export class Downloads {
  private readonly queue = new DownloadQueue(MAX_OPEN);

  /** All visitors count as one reader, so that they cannot lock members out. A read key counts by itself. */
  make<R>({ request, raw }: FastifyReply, make: (download: Download) => Promise<R>): Promise<R> {
    return this.queue.make(
      callerOf(request).identity?.person ?? request.headers.authorization ?? 'visitors',
      raw,
      make,
    );
  }
}
