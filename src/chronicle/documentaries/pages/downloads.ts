// Anybody may download a documentary, so this bounds what all of them together can cost.
import type { ServerResponse } from 'node:http';
import { documentaryRejections } from '../index.ts';

/** Each holds its pages in memory until it ends. */
const AT_ONCE = 16;
const FROM_ONE_ADDRESS = 4;
/** A download that takes nothing for so long loses its place, in ms. */
const STALLED = 60_000;

export class Downloads {
  private readonly addresses: string[] = [];
  private last: Promise<unknown> = Promise.resolve();

  /**
   * Holds a place until the response ends. Only one download is prepared at a time.
   * @returns undefined if the client left while it was waiting @throws Rejection TooManyDownloads
   */
  async admit<R>(address: string, response: ServerResponse, prepare: () => Promise<R>): Promise<R | undefined> {
    const { addresses } = this;
    if (addresses.length >= AT_ONCE || addresses.filter((one) => one === address).length >= FROM_ONE_ADDRESS)
      throw documentaryRejections.TooManyDownloads({ retryAfter: 60 });
    if (response.destroyed) return undefined;
    addresses.push(address);
    const ended = new Promise((resolve) => response.once('close', resolve));
    const prepared = this.last.then(() => (response.destroyed ? undefined : prepare()));
    // Only the download that failed hears of it. The queue must not keep any download's pages alive.
    const settled = prepared.then(
      () => {},
      () => {},
    );
    this.last = settled;
    void Promise.all([ended, settled]).then(() => addresses.splice(addresses.indexOf(address), 1));
    const result = await prepared;
    response.setTimeout(STALLED, () => response.destroy());
    return result;
  }
}
