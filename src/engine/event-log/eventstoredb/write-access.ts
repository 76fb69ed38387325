// Remembers that the cluster has refused a write, so that the service is not ready until it may write again.
import { jsonEvent, WrongExpectedVersionError, type EventStoreDBClient } from '@eventstore/db-client';
import { describeRefusal } from './client-errors.ts';

/** The delay between tries, and the timeout for one, in ms. */
const AGAIN = 1_000;
const TRY_TIMEOUT = 3_000;
/** No stream gets this long. The cluster checks rights before revisions, so a try never writes anything. */
const IMPOSSIBLE_REVISION = 2n ** 52n;

export class WriteAccess {
  /** Why the cluster refuses writes, while it does. */
  refusal: string | undefined;
  private readonly client: EventStoreDBClient;
  private timer: NodeJS.Timeout | undefined;
  private stopped = false;

  constructor(client: EventStoreDBClient) {
    this.client = client;
  }

  /** @param stream the stream's name in the cluster */
  noteRefusal(stream: string, reason: string): void {
    if (this.refusal === undefined) this.tryLater(stream);
    this.refusal ??= reason;
  }

  stop(): void {
    this.stopped = true;
    clearTimeout(this.timer);
  }

  private tryLater(stream: string): void {
    if (!this.stopped) this.timer = setTimeout(() => void this.tryToWrite(stream), AGAIN).unref();
  }

  private async tryToWrite(stream: string): Promise<void> {
    const options = { expectedRevision: IMPOSSIBLE_REVISION, deadline: TRY_TIMEOUT };
    try {
      await this.client.appendToStream(stream, jsonEvent({ type: 'tried', data: {} }), options);
    } catch (error) {
      this.refusal =
        error instanceof WrongExpectedVersionError
          ? undefined
          : (describeRefusal(error, `write to ${stream}`) ?? this.refusal);
    }
    if (this.refusal !== undefined) this.tryLater(stream);
  }
}
