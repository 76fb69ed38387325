// Sends a heavy request alone and ten at once, each time to a newly started service, and reports the strain.
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { request, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { finished } from 'node:stream/promises';
import { type Emit, type Figure, sized, stated, worstOf } from './harness.ts';
import { copyOf, PEAK_MEMORY, startProduct, type Voters } from './product.ts';
import { watch } from './waiting.ts';

export interface Sending {
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  /** Without a body, it is a GET. */
  readonly body?: readonly Buffer[];
  /** Who sends, by turns. By default the three founders, who are stewards and keepers. */
  readonly from?: readonly number[] | 'visitors';
  /** Nobody reads their answer until all have one, as on slow connections. The service then holds them all. */
  readonly isReadLate?: boolean;
}

export const asBody = (path: string, file: Buffer, headers = {}): Sending => ({
  path,
  headers: { 'content-type': 'application/octet-stream', ...headers },
  body: [file],
});

/** Sends as the `n`th sender. Each has a loopback address of its own. */
export async function send(
  port: number,
  voters: Voters,
  { path, headers, body, from = [0, 1, 2] }: Sending,
  n = 0,
): Promise<IncomingMessage> {
  const all = {
    ...headers,
    'sec-fetch-site': 'same-origin',
    'idempotency-key': randomUUID(),
    ...(body && { 'content-length': body.reduce((sum, { length }) => sum + length, 0) }),
    ...(from !== 'visitors' && { authorization: `Bearer ${voters.token(from[n % from.length] ?? 0)}` }),
  };
  const address = { host: '127.0.0.1', localAddress: `127.0.0.${n + 1}`, port, path };
  const sent = request({ ...address, method: body ? 'POST' : 'GET', headers: all });
  for (const part of body ?? []) sent.write(part);
  const [response] = await once(sent.end(), 'response');
  return response as IncomingMessage;
}

interface Answer {
  readonly status: number;
  /** Empty after a success, as keeping large files would slow the bench's own watch. */
  readonly body: string;
  readonly bytes: number;
}

async function readAnswer(response: IncomingMessage): Promise<Answer> {
  const status = response.statusCode ?? 0;
  if (status >= 400) return { status, body: await text(response), bytes: 0 };
  let bytes = 0;
  await finished(response.on('data', (piece: Buffer) => (bytes += piece.length)));
  return { status, body: '', bytes };
}

const isBusy = (status: number): boolean => status === 429 || status === 503;

/** Others may be told that the service is busy or, after an upload, that the first one has done the same already. */
function assertAnswered(name: string, { body }: Sending, answers: readonly Answer[], expected: number): void {
  const isServed = answers.some(({ status }) => status === expected);
  const odd = answers.find(
    ({ status }) => status !== expected && (!isServed || (body ? status === 500 : !isBusy(status))),
  );
  const said = String(odd?.body)
    .replace(/^.*<main/s, '<')
    .replaceAll(/<[^>]*>/g, ' ');
  if (odd) throw new Error(`${name} was answered ${odd.status}: ${said.slice(0, 1_000)}`);
}

const kindOf = (scenario: string): string => scenario.replace(/-.*/, '');

/** A bench's parts: the first words of its scenarios' names. */
export const listKinds = (scenarios: object): string[] => [...new Set(Object.keys(scenarios).map(kindOf))];

export const chooseScenarios = <S>(scenarios: Readonly<Record<string, S>>, kinds: readonly string[]) =>
  Object.entries(scenarios)
    .filter(([name]) => kinds.includes(kindOf(name)))
    .slice(0, sized(Infinity, 1));

export interface Store {
  readonly data: string;
  readonly voters: Voters;
}

export class Strain {
  private readonly peaks: Figure[] = [];
  private readonly waits: Figure[] = [];
  private readonly bench: string;
  private readonly counts: readonly number[];
  private readonly emit: Emit;

  constructor(bench: string, isQuick: boolean, emit: Emit) {
    this.bench = bench;
    this.counts = isQuick ? [sized(10, 1)] : [1, 10];
    this.emit = emit;
  }

  async measure(name: string, { data, voters }: Store, sending: Sending, expected = 200): Promise<void> {
    for (const count of this.counts) {
      const copy = copyOf(data);
      const service = await startProduct(copy);
      const began = performance.now();
      const { answers, peak, wait } = await watch(service, async () => {
        const responses = Array.from({ length: count }, (_, n) => send(service.port, voters, sending, n));
        if (sending.isReadLate) await Promise.all(responses);
        return Promise.all(responses.map((response) => response.then(readAnswer)));
      });
      const seconds = (performance.now() - began) / 1000;
      await service.stop();
      rmSync(copy, { recursive: true });
      assertAnswered(name, sending, answers, expected);
      const figure = `${this.bench}/${name}/${count === 1 ? 'alone' : 'ten'}`;
      const memory = stated(`${figure}/peak`, 'MB', peak, 1, PEAK_MEMORY);
      const waited = stated(`${figure}/longest-wait`, 'ms', wait, 1, ['at most', 500]);
      this.peaks.push(memory);
      this.waits.push(waited);
      for (const one of [memory, waited, stated(`${figure}/took`, 's', seconds, 1)]) this.emit(one);
      this.emit(stated(`${figure}/answer`, 'MB', Math.max(...answers.map(({ bytes }) => bytes)) / 1e6, 1));
      const busy = answers.filter(({ status }) => isBusy(status)).length;
      if (busy > 0) this.emit(stated(`${figure}/told-to-retry`, this.bench, busy, 1));
    }
  }

  emitWorst(): void {
    this.emit(worstOf(`${this.bench}/peak`, this.peaks), 'Peak memory, in the worst case');
    this.emit(worstOf(`${this.bench}/longest-wait`, this.waits), 'The longest wait of another request');
  }
}
