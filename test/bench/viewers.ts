// A crowd in front of a live page: each viewer has a connection of their own, and all come from one address.
import type { Socket } from 'node:net';
import { brotliDecompressSync } from 'node:zlib';
import { answerLength, dial, render } from './wire.ts';

/** Between two requests of one viewer, in ms. */
export const PAUSE = 10_000;
/** One viewer in so many loads the whole page, as after a tap. The others ask for its JSON, as its script does. */
const TAPPING = 10;
const TICK = 10;
const DIALLED_AT_ONCE = 100;

export class Viewers {
  /** When line n was acknowledged, by `performance.now()`. Its text must contain `Line n.` */
  readonly postedAt: number[] = [];
  /** For each answer: how long the oldest line that it lacks had been posted, in ms. */
  readonly staleness: number[] = [];
  /** Answers other than 200, and turns that came before the viewer's last request was answered. */
  failures = 0;
  private readonly sockets: Socket[] = [];
  private readonly waiting = new Set<Socket>();
  private readonly requests: { readonly page: Buffer; readonly json: Buffer };
  private turn = 0;

  private constructor(path: string) {
    const headers = { 'accept-encoding': 'gzip, br', 'accept-language': 'en-GB,en;q=0.9' };
    this.requests = {
      page: render(['GET', path, { ...headers, accept: 'text/html' }]),
      json: render(['GET', path, { ...headers, accept: 'application/json' }]),
    };
  }

  static async of(port: number, path: string, count: number): Promise<Viewers> {
    const viewers = new Viewers(path);
    while (viewers.sockets.length < count)
      for (const socket of await Promise.all(Array.from({ length: DIALLED_AT_ONCE }, () => dial(port))))
        viewers.listen(socket);
    return viewers;
  }

  /** The viewers take their turns, evenly spread, for as long as something else runs. */
  async during<T>(work: () => Promise<T>): Promise<T> {
    const began = performance.now();
    const first = this.turn;
    const timer = setInterval(() => {
      const due = first + ((performance.now() - began) / PAUSE) * this.sockets.length;
      for (; this.turn < due; this.turn += 1) this.ask(this.turn % this.sockets.length);
    }, TICK);
    try {
      return await work();
    } finally {
      clearInterval(timer);
    }
  }

  close(): void {
    for (const socket of this.sockets) socket.destroy();
  }

  private ask(viewer: number): void {
    const socket = this.sockets[viewer] as Socket;
    if (this.waiting.has(socket) || socket.destroyed) {
      this.failures += 1;
      return;
    }
    this.waiting.add(socket);
    socket.write(viewer % TAPPING === 0 ? this.requests.page : this.requests.json);
  }

  private listen(socket: Socket): void {
    this.sockets.push(socket);
    let answer = Buffer.alloc(0);
    socket.on('data', (chunk: Buffer) => {
      answer = Buffer.concat([answer, chunk]);
      if (answerLength(answer) === 0) return;
      this.waiting.delete(socket);
      this.judge(answer);
      answer = Buffer.alloc(0);
    });
  }

  private judge(answer: Buffer): void {
    const end = answer.indexOf('\r\n\r\n');
    const head = answer.toString('latin1', 0, end);
    const body = answer.subarray(end + 4);
    const text = (head.includes('content-encoding: br') ? brotliDecompressSync(body) : body).toString('latin1');
    const newest = /Line (\d+)\./.exec(text)?.[1];
    if (!head.startsWith('HTTP/1.1 200') || newest === undefined) {
      this.failures += 1;
      return;
    }
    const missedSince = this.postedAt[Number(newest) + 1];
    this.staleness.push(missedSince === undefined ? 0 : performance.now() - missedSince);
  }
}
