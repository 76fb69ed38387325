// Custody over HTTP: handovers beside bare routes, runs of three sizes, and a long trace; and the rebuild of its view beside the floor.
import { randomUUID } from 'node:crypto';
import { commandIdOfRequest, derivedId } from '#kernel';
import { compared, interleaved, median, stated, type Bench, type Emit } from './harness.ts';
import { COMMUNITY, memberOf } from './history.ts';
import { copyOf, filledStore, load, startBare, startProduct, Voters, type Running } from './product.ts';
import { Subject } from './rebuild.bench.ts';
import { Line, type Request } from './wire.ts';

const kg = (amount: number) => ({ amount: String(amount), unit: 'KGM' });

interface Trial {
  readonly service: Running;
  readonly voters: Voters;
  readonly rounds: number;
  readonly emit: Emit;
}

/** A command of a founder, who is a keeper too, and the id of what it will make. */
function command(
  { voters }: Trial,
  path: string,
  body: object,
  by = 0,
): { readonly request: Request; readonly id: string } {
  const key = randomUUID();
  const request: Request = [
    'POST',
    path,
    { authorization: `Bearer ${voters.token(by)}`, 'idempotency-key': key },
    body,
  ];
  return { request, id: derivedId(commandIdOfRequest(memberOf(by), key)) };
}

async function ask<T>({ service }: Trial, request: Request): Promise<{ readonly body: T; readonly ms: number }> {
  const line = await Line.to(service.port);
  const began = performance.now();
  const { body, at } = await line.expect(200, request);
  line.close();
  return { body: body as T, ms: at - began };
}

const post = (trial: Trial, path: string, body: object, by = 0) =>
  ask<Record<string, string>>(trial, command(trial, path, body, by).request);
const get = <T>(trial: Trial, path: string) =>
  ask<T>(trial, ['GET', path, { authorization: `Bearer ${trial.voters.token(0)}` }]);

/** Views must not catch up in somebody else's time. */
async function viewsCaughtUp(trial: Trial): Promise<void> {
  const { position } = (await post(trial, '/places', { name: 'Marker', party: COMMUNITY })).body;
  await get(trial, `/movements?limit=1&waitFor=${position}`);
}

async function newLots(trial: Trial, count: number, custodian: string): Promise<string[]> {
  const lot = {
    material: 'material-0',
    quantity: kg(100),
    method: 'weighed',
    owner: COMMUNITY,
    custodian,
    location: 'Yard',
    model: 'segregated',
  };
  const made = Array.from({ length: count }, (_, n) =>
    command(trial, '/lots', { ...lot, provenance: `Street ${n % 40}` }),
  );
  await load(
    trial.service.port,
    made.map(({ request }) => request),
    200,
  );
  await viewsCaughtUp(trial);
  return made.map(({ id }) => id);
}

/** A handover is an offer and its acceptance. The lots go back and forth between two members. */
async function handovers(trial: Trial, bare: Running): Promise<void> {
  const lots = await newLots(trial, 2_000, memberOf(0));
  const player = ({ port }: Running) => {
    let [from, to] = [1, 0];
    return async (): Promise<number> => {
      [from, to] = [to, from];
      const offers = lots.map((lot) =>
        command(trial, `/lots/${lot}/offers`, { to: memberOf(to), passes: 'custody' }, from),
      );
      const offered = await load(
        port,
        offers.map(({ request }) => request),
        200,
      );
      const accepted = await load(
        port,
        offers.map(({ id, request }) => command(trial, `${request[1]}/${id}/acceptance`, {}, to).request),
        200,
      );
      await viewsCaughtUp(trial);
      return lots.length / (offered.seconds + accepted.seconds);
    };
  };
  const contenders = { ours: player(trial.service), theirs: player(bare) };
  await interleaved(1, contenders);
  const rates = await interleaved(trial.rounds, contenders);
  trial.emit(
    compared({
      name: 'custody/handovers',
      unit: 'handovers/s',
      ...rates,
      against: 'bare Nest + Fastify routes',
      bound: ['at least', 0.4],
    }),
  );
}

async function runs(trial: Trial): Promise<void> {
  const { id: facility = '' } = (await post(trial, '/parties', { kind: 'facility', name: 'Loom' }, 1)).body;
  const seat = { scope: ['transfers'], until: new Date(Date.now() + 86_400_000) };
  const { invitation, code } = (await post(trial, `/parties/${facility}/invitations`, seat, 1)).body;
  await post(trial, `/invitations/${invitation}/acceptance`, { code, name: 'Somebody' });
  const inputs = (await newLots(trial, 100, facility)).map((lot) => ({ lot, quantity: kg(1) }));
  const over = (n: number) => async (): Promise<number> => {
    await viewsCaughtUp(trial);
    return (
      await post(trial, '/runs', {
        facility,
        inputs: inputs.slice(0, n),
        outputs: [{ material: 'material-1', quantity: kg(n) }],
        losses: [],
      })
    ).ms;
  };
  const took = await interleaved(trial.rounds * 3, { 1: over(1), 10: over(10), 100: over(100) });
  for (const [n, ours] of Object.entries(took)) {
    trial.emit(
      compared({ name: `custody/run-${n}`, unit: 'ms', ours, theirs: took[1] ?? [], against: 'a run over one lot' }),
    );
  }
}

async function trace(trial: Trial): Promise<void> {
  const [heap, ...loads] = await newLots(trial, 1_001, COMMUNITY);
  for (let n = 0; n < loads.length; n += 100)
    await post(trial, `/lots/${heap}/merges`, { lots: loads.slice(n, n + 100) });
  const { id: part } = (await post(trial, `/lots/${heap}/splits`, { parts: [kg(5_000)] })).body;
  await viewsCaughtUp(trial);
  const { took } = await interleaved(trial.rounds, {
    async took() {
      const { body, ms } = await get<{ up: { ends: unknown[] } }>(trial, `/lots/${part}/trace`);
      if (body.up.ends.length < loads.length) throw new Error(`the trace has only ${body.up.ends.length} ancestors`);
      return ms;
    },
  });
  trial.emit(stated('custody/trace-1000', 'ms', median(took), trial.rounds, ['at most', 1_000]));
}

async function rebuild({ rounds, emit }: Trial, events: number): Promise<void> {
  const subject = await Subject.of('custody', events, ['material-custody']);
  const took = await interleaved(rounds, Object.fromEntries(subject.together()));
  const [theirs = [], ours = []] = Object.values(took).map((times) => times.map((ms) => (subject.events / ms) * 1_000));
  emit(
    compared({
      name: 'custody/rebuild',
      unit: 'events/s',
      ours,
      theirs,
      against: 'reading, parsing and one plain INSERT per row',
      bound: ['at least', 0.4],
    }),
  );
}

export const bench: Bench = {
  name: 'custody',
  async run({ quick }, emit) {
    const data = await filledStore({ members: 10, open: 0, events: 0 });
    // Before the store is copied: this makes the key that signs tokens.
    const voters = await Voters.of(data, 2);
    const bare = await startBare(copyOf(data));
    const trial = { service: await startProduct(data), voters, rounds: quick ? 3 : 5, emit };
    await runs(trial);
    await trace(trial);
    await handovers(trial, bare);
    for (const server of [trial.service, bare]) await server.stop();
    await rebuild(trial, quick ? 20_000 : 100_000);
  },
};
