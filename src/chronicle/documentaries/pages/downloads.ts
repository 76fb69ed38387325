// Limits concurrent documentary downloads, because anybody may start one.
import type { ServerResponse } from 'node:http';
import { documentaryRejections } from '../index.ts';

/** The number of simultaneous downloads is capped because each one keeps its pages in memory until it ends. */
const MAX_CONCURRENT = 16;
const MAX_PER_ADDRESS = 4;
/** A download that transfers nothing for this long is aborted, which frees its slot. */
const STALL_TIMEOUT_MS = 60_000;

export class Downloads {
  private readonly addresses: string[] = [];
  private last: Promise<unknown> = Promise.resolve();

  /**
   * Takes a download slot until the response ends, and runs `prepare`. Downloads are prepared one at a time.
   * @returns undefined if the client disconnected while waiting
   * @throws Rejection TooManyDownloads
   */
  async prepareInSlot<R>(address: string, response: ServerResponse, prepare: () => Promise<R>): Promise<R | undefined> {
    const { addresses } = this;
    if (addresses.length >= MAX_CONCURRENT || addresses.filter((one) => one === address).length >= MAX_PER_ADDRESS)
      throw documentaryRejections.TooManyDownloads({ retryAfter: 60 });
    if (response.destroyed) return undefined;
    addresses.push(address);
    const ended = new Promise((resolve) => response.once('close', resolve));
    const prepared = this.last.then(() => (response.destroyed ? undefined : prepare()));
    // The next download waits on this promise, which drops the result and any error. So a failure affects only its own
    // download, and the queue keeps no pages in memory.
    const settled = prepared.then(
      () => {},
      () => {},
    );
    this.last = settled;
    void Promise.all([ended, settled]).then(() => addresses.splice(addresses.indexOf(address), 1));
    const result = await prepared;
    response.setTimeout(STALL_TIMEOUT_MS, () => response.destroy());
    return result;
  }
}
