// The CPU that the next payday takes in an old town, against a town of one year. Both have one week to pay.
import { randomUUID } from 'node:crypto';
import type { NextPayday } from '#custody/paydays/next-payday.ts';
import { type BenchOptions, compared, type Emit, interleaved, sized } from './harness.ts';
import { AS_PAGE } from './heavy-town.ts';
import { material, memberOf } from './history.ts';
import { type Running, startCpuWatch, startProduct, Voters } from './product.ts';
import { keepStore, settle } from './stores.ts';
import { fillWeeks, FIRST_LOAD, OURS, SHED } from './weekly-paydays.ts';

const TARGET = ['at most', 2] as const;
const WARM_UPS = 5;

class Town {
  private readonly data: string;
  private readonly voters: Voters;
  private service: Running;
  private position = 0;

  private constructor(data: string, voters: Voters, service: Running) {
    this.data = data;
    this.voters = voters;
    this.service = service;
  }

  static async open(weeks: number, keep: BenchOptions['keep']): Promise<Town> {
    const data = await keepStore(`paydays-${weeks}`, async () => settle(await fillWeeks(weeks)), keep);
    return new Town(data, await Voters.of(data, 1), await startProduct(data));
  }

  async send(method: string, path: string, body?: object, more = {}): Promise<string> {
    const headers = {
      authorization: `Bearer ${this.voters.token(0)}`,
      ...(body && { 'content-type': 'application/json', 'idempotency-key': randomUUID() }),
      ...more,
    };
    const url = `http://127.0.0.1:${this.service.port}${path}`;
    const response = await fetch(url, { method, headers, ...(body && { body: JSON.stringify(body) }) });
    const answer = await response.text();
    if (!response.ok) throw new Error(`${path} was answered ${answer}`);
    return answer;
  }

  /** Sends a command, and waits for the views, whose work is not the payday's. */
  async enter(method: string, path: string, body: object): Promise<void> {
    this.position = (JSON.parse(await this.send(method, path, body)) as { position: number }).position;
    await this.send('GET', `/paydays?limit=1&waitFor=${this.position}`);
  }

  /** With a new load before each preview, no earlier answer can be reused. */
  takeIn(): Promise<void> {
    const load = { material: material(0), quantity: { amount: '10', unit: 'KGM' }, broughtBy: memberOf(1) };
    return this.enter('POST', '/intakes', { ...load, ...OURS, place: SHED, provenance: 'Street', confirmed: true });
  }

  /** Returns the service's CPU time, in ms. */
  async time(work: () => Promise<unknown>): Promise<number> {
    const elapsed = startCpuWatch(this.service.pid);
    await work();
    return elapsed();
  }

  /** @throws Error unless it pays sales, and has corrections exactly if the past was changed */
  timeApi(isPastChanged = false): Promise<number> {
    return this.time(async () => {
      const { statements } = JSON.parse(await this.send('GET', `/paydays/next?waitFor=${this.position}`)) as NextPayday;
      const pay = statements.flatMap((statement) => statement.pay);
      if (!pay.some(({ fetched }) => fetched) || pay.some(({ corrections }) => corrections) !== isPastChanged)
        throw new Error(`the next payday is not the expected one: ${JSON.stringify(pay)}`);
    });
  }

  timePage(): Promise<number> {
    return this.time(() => this.send('GET', '/paydays/next', undefined, AS_PAGE));
  }

  timeRecording(): Promise<number> {
    return this.time(() => this.send('POST', '/paydays', { until: this.position }));
  }

  async restart(): Promise<void> {
    await this.stop();
    this.service = await startProduct(this.data);
  }

  stop(): Promise<void> {
    return this.service.stop();
  }
}

type Timing = (town: Town) => Promise<number>;

const WAYS: Record<string, Timing> = { API: (town) => town.timeApi(), page: (town) => town.timePage() };

export async function compareYears({ quick, keep }: BenchOptions, emit: Emit): Promise<void> {
  const years = quick ? 3 : 10;
  const young = await Town.open(sized(52, 2), keep);
  const old = await Town.open(sized(52 * years, 3), keep);

  async function compare(name: string, headline: string, rounds: number, time: Timing, bound?: typeof TARGET) {
    const cpu = await interleaved(rounds, { ours: () => time(old), theirs: () => time(young) });
    const figure = { name: `payday/years/${name}`, unit: 'ms', against: 'after one year', ...cpu };
    emit(compared({ ...figure, ...(bound && { bound }) }), `${headline}: CPU after ${years} years, against one`);
  }

  await compare('first', 'The very first preview', 1, (town) => town.timeApi());
  for (const [way, time] of Object.entries(WAYS)) {
    const running: Timing = (town) => town.takeIn().then(() => time(town));
    await interleaved(WARM_UPS, { old: () => running(old), young: () => running(young) });
    await compare(`running/${way.toLowerCase()}`, `The next payday’s ${way}`, quick ? 5 : 21, running, TARGET);
  }
  for (const [way, time] of Object.entries(WAYS)) {
    async function restarted(town: Town): Promise<number> {
      await town.takeIn();
      await town.restart();
      return time(town);
    }
    await compare(`restarted/${way.toLowerCase()}`, `Its ${way} after a restart`, quick ? 1 : 3, restarted, TARGET);
  }
  await compare('changed', 'After a change to the first week', 1, async (town) => {
    await town.enter('PUT', `/lots/${FIRST_LOAD}/bringer`, { member: memberOf(2) });
    return town.timeApi(true);
  });
  await compare('recording', 'Recording that payday', 1, (town) => town.timeRecording());
  await Promise.all([young.stop(), old.stop()]);
}
