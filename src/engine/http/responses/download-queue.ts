// Decides when a large download may be made, and how many may be on their way to their readers.
import type { ServerResponse } from 'node:http';
import { nextStep } from '#runtime';
import { edgeRejections } from '../problems/rejections.ts';
import { WaitingLine } from '../waiting-line.ts';

/** The part of the places that one reader may hold. */
const SHARE = 1 / 4;
const MAX_WAITING_PER_READER = 16;
/** A download that transfers nothing for this long is broken off, which frees its place. Node may take twice as long. */
const STALL_TIMEOUT_MS = 60_000;

/** What the code that makes a file can ask of the queue. Both throw DownloadAbandoned once the reader has gone. */
export interface Download {
  /** Lets other requests through. */
  readonly pause: () => Promise<void>;
  /**
   * Waits until no other large download is being made. Call it on finding that this one is large: a small one never
   * queues.
   * @throws Rejection TooManyDownloads
   */
  readonly takeTurn: () => Promise<void>;
}

interface Place {
  readonly reader: string;
  readonly response: ServerResponse;
}

const busy = () => edgeRejections.TooManyDownloads({ retryAfter: 60 });

const countOf = (reader: string, places: Iterable<Place>): number =>
  [...places].filter((place) => place.reader === reader).length;

export class DownloadQueue {
  private making: Place | undefined;
  /** Those that have had their turn, and have not been read to the end. */
  private readonly open = new Set<Place>();
  private readonly line = new WaitingLine<Place>(busy);
  /** Each reader's latest pause. */
  private readonly pauses = new Map<string, Promise<void>>();
  private readonly maxOpen: number;

  /** @param maxOpen how many may be under way, given that each keeps its file in memory until it has been read */
  constructor(maxOpen: number) {
    this.maxOpen = maxOpen;
  }

  /**
   * Runs `make`. If that takes a turn, the turn ends with it, so that a slow reader holds nobody up.
   * @param reader downloads of the same reader share that reader's limits
   */
  async make<R>(reader: string, response: ServerResponse, make: (download: Download) => Promise<R>): Promise<R> {
    const place = { reader, response };
    const assertWanted = (): void => {
      if (response.destroyed) throw edgeRejections.DownloadAbandoned();
    };
    try {
      return await make({
        pause: () => this.pause(reader).then(assertWanted),
        takeTurn: async () => {
          assertWanted();
          if (this.making !== place) await this.waitForTurn(place);
          assertWanted();
        },
      });
    } finally {
      if (this.making === place) this.endTurn(place);
    }
  }

  /** One reader's downloads pause one after another, so that twenty of them slow others no more than one does. */
  private async pause(reader: string): Promise<void> {
    const pause = this.pauses.get(reader)?.then(nextStep) ?? nextStep();
    this.pauses.set(reader, pause);
    await pause;
    if (this.pauses.get(reader) === pause) this.pauses.delete(reader);
  }

  private waitForTurn(place: Place): Promise<void> {
    if (countOf(place.reader, this.line.waiters) >= MAX_WAITING_PER_READER) throw busy();
    const turn = this.line.wait(place);
    place.response.once('close', () => {
      this.open.delete(place);
      this.line.wake(place);
      this.giveNextTurn();
    });
    this.giveNextTurn();
    return turn;
  }

  private endTurn({ reader, response }: Place): void {
    this.making = undefined;
    response.setTimeout(STALL_TIMEOUT_MS, () => response.destroy());
    // This reader's other downloads go to the back, so that one person's ten do not hold up another's first.
    for (const place of this.line.waiters) if (place.reader === reader) this.line.sendToBack(place);
    this.giveNextTurn();
  }

  private giveNextTurn(): void {
    if (this.making || this.open.size >= this.maxOpen) return;
    const place = this.line.waiters.find(({ reader }) => countOf(reader, this.open) < this.maxOpen * SHARE);
    if (!place) return;
    this.making = place;
    this.open.add(place);
    this.line.wake(place);
  }
}
