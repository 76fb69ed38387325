// Reads pages and JSON for the benches, and checks that each answer shows what it should.
import { randomUUID } from 'node:crypto';
import { memberOf } from './history.ts';
import { servingSecondsOf, Voters, type Running } from './product.ts';

/** An address, and what its answer must have in it. */
export type Asked = readonly [path: string, has: string];

/** A browser or a program that is signed in as the reader. */
export class Reader {
  private readonly service: Running;
  readonly cookie: string;

  private constructor(service: Running, cookie: string) {
    this.service = service;
    this.cookie = cookie;
  }

  static async of(service: Running, data: string, n: number): Promise<Reader> {
    return Reader.signIn(service, await Voters.of(data, n + 1), n);
  }

  static async signIn(service: Running, voters: Voters, n: number): Promise<Reader> {
    const headers = {
      authorization: `Bearer ${voters.token(n)}`,
      'idempotency-key': randomUUID(),
      'content-type': 'application/json',
    };
    const response = await fetch(`http://127.0.0.1:${service.port}/sign-ins`, {
      method: 'POST',
      headers,
      body: JSON.stringify({ person: memberOf(n) }),
    });
    const [cookie] = response.headers.getSetCookie();
    if (cookie === undefined) throw new Error(`not signed in: ${response.status} ${await response.text()}`);
    return new Reader(service, cookie.split(';', 1)[0] as string);
  }

  /** CPU of the service for all of these together, ms: asked for again until it has taken so many seconds. */
  async costOf(asked: readonly Asked[], type: string, enough: number): Promise<number> {
    const before = servingSecondsOf(this.service.pid);
    for (let times = 1; ; times += 1) {
      for (const one of asked) await this.ask(one, type);
      const taken = servingSecondsOf(this.service.pid) - before;
      if (taken >= enough) return (taken / times) * 1000;
    }
  }

  async ask([path, has]: Asked, accept: string): Promise<void> {
    const response = await fetch(`http://127.0.0.1:${this.service.port}${path}`, {
      headers: { accept, 'accept-encoding': 'br', cookie: this.cookie },
      redirect: 'manual',
    });
    const text = await response.text();
    const type = response.headers.get('content-type') ?? '';
    if (response.status !== 200 || !type.startsWith(accept) || !text.includes(has))
      throw new Error(`${path} was answered ${response.status}, ${type}, without ${has}: ${text.slice(0, 2_000)}`);
  }
}
