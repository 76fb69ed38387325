// A reader of Server-Sent Events, for tests.

interface SentEvent {
  readonly id: string;
  readonly event: string;
  readonly data: { readonly position: number; readonly type: string; readonly data: Record<string, unknown> };
}

export interface Listening {
  readonly status: number;
  readonly events: SentEvent[];
  readonly comments: string[];
  /** The id from which to resume. */
  readonly lastId: string | undefined;
  /** Resolves when the service ends the stream. */
  readonly ended: Promise<void>;
  close(): void;
}

export type Followed = Pick<Listening, 'close' | 'events'>;

export const bearer = ({ token }: { readonly token: string | undefined }): Record<string, string> =>
  token === undefined ? {} : { authorization: `Bearer ${token}` };

/** Resolves when the response headers have arrived. */
export async function listen(url: string, headers: Record<string, string> = {}): Promise<Listening> {
  const leaving = new AbortController();
  const response = await fetch(url, { headers, signal: leaving.signal });
  const events: SentEvent[] = [];
  const comments: string[] = [];
  let lastId: string | undefined;
  const take = (block: string): void => {
    const fields = new Map(
      block.split('\n').map((line) => [line.slice(0, line.indexOf(':')), line.slice(line.indexOf(':') + 1).trim()]),
    );
    const comment = fields.get('');
    if (comment !== undefined) comments.push(comment);
    lastId = fields.get('id') ?? lastId;
    const data = fields.get('data');
    if (data !== undefined)
      events.push({
        id: fields.get('id') ?? '',
        event: fields.get('event') ?? '',
        data: JSON.parse(data) as SentEvent['data'],
      });
  };
  const read = async (): Promise<void> => {
    let text = '';
    const decoder = new TextDecoder();
    for await (const chunk of response.body ?? []) {
      text += decoder.decode(chunk, { stream: true });
      const blocks = text.split('\n\n');
      text = blocks.pop() ?? '';
      blocks.forEach(take);
    }
  };
  const ended = read().catch(() => {});
  return {
    status: response.status,
    events,
    comments,
    ended,
    close: () => leaving.abort(),
    get lastId() {
      return lastId;
    },
  };
}

/**
 * Like `listen`, but reconnects from the last id whenever the service ends the stream. Collects the events of all
 * connections.
 */
export async function follow(url: string, headers: Record<string, string> = {}): Promise<Followed> {
  const feeds = [await listen(url, headers)];
  let closed = false;
  const goOn = async (feed: Listening): Promise<void> => {
    await feed.ended;
    if (closed || feed.status !== 200) return;
    const next = await listen(url, feed.lastId === undefined ? headers : { ...headers, 'last-event-id': feed.lastId });
    feeds.push(next);
    if (closed) next.close();
    return goOn(next);
  };
  void goOn(feeds[0] as Listening).catch(() => {});
  return {
    get events() {
      return feeds.flatMap(({ events }) => events);
    },
    close: () => {
      closed = true;
      feeds.at(-1)?.close();
    },
  };
}
