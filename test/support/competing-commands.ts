// A busy day at the yard, for tests and benchmarks: eight clients sell from twelve lots, load three heaps and vote.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { seeded } from '../bench/history.ts';
import { call } from './requests.ts';
import type { Townsperson } from './person.ts';
import type { TestTown } from './town.ts';

const CLIENTS = 8;
const LOTS = 12;
const HEAPS = 3;

/** The town must be founded with these, so that its vote opens at once and stays open. */
export const COMPETING_RULES = { reading: { seconds: 0 }, voting: { days: 7 } };

interface Command {
  readonly by: Townsperson;
  readonly method: string;
  readonly path: string;
  readonly body: object;
}

export interface Played {
  readonly seconds: number;
  /** How many commands were refused for too much contention, and had to be sent again. */
  readonly outOfTries: number;
}

const kg = (amount: number) => ({ amount: String(amount), unit: 'KGM' });

/** Stocks the yard, opens a vote, and returns the commands. Half are sales, and a quarter each loads and ballots. */
export async function prepareCompetingCommands(town: TestTown, seed: number, count: number): Promise<Command[]> {
  const random = seeded(seed);
  const below = (limit: number): number => Math.floor(random() * limit);
  const pick = <T>(from: readonly T[]): T => from[below(from.length)]!;
  const kinds = Array.from({ length: count }, () => pick(['sale', 'sale', 'intake', 'ballot'] as const));
  const voters: Townsperson[] = [];
  for (const kind of kinds) if (kind === 'ballot') voters.push(await town.member(`Voter ${voters.length}`));
  const keeper = await town.member('Kim', ['keeper']);
  const buyer = await town.party('external', 'Meridian');
  const place = await town.makes(keeper, 'POST /places', { name: 'East yard', party: town.community });
  await town.addsMaterial('glass');
  const load = { material: 'glass', owner: town.community, custodian: town.community, provenance: 'Door to door' };
  const lots: string[] = [];
  for (let n = 0; n < LOTS; n++)
    lots.push(await town.makes(keeper, 'POST /intakes', { ...load, place, quantity: kg(20_000) }));
  const proposal = `/proposals/${await town.proposal('keep-it', [])}`;
  await town.until(proposal, keeper.token, ({ state }) => state === 'voting');

  const sale = (): Command => {
    const left = [...lots];
    const lines = Array.from({ length: 2 + below(3) }, () => ({
      lot: left.splice(below(left.length), 1)[0],
      quantity: kg(1 + below(9)),
      price: { amount: '0.4', currency: 'EUR', per: 'KGM' },
    }));
    return { by: keeper, method: 'POST', path: '/sales', body: { to: buyer, lines } };
  };
  const intake = (): Command => {
    const body = { ...load, into: lots[below(HEAPS)], quantity: kg(10 + below(90)) };
    return { by: keeper, method: 'POST', path: '/intakes', body };
  };
  const ballot = (): Command => ({
    by: voters.pop()!,
    method: 'PUT',
    path: `${proposal}/ballot`,
    body: { choice: pick(['yes', 'no', 'abstain']) },
  });
  return kinds.map((kind) => ({ sale, intake, ballot })[kind]());
}

/**
 * Sends the commands, each client to one of the replicas in turn. A command that meets a 503 or a dead replica is sent
 * again with its key.
 * @param urls is read anew for each request, so it may change meanwhile
 * @throws Error if a command is refused
 */
export async function playCompetingCommands(urls: readonly string[], commands: readonly Command[]): Promise<Played> {
  const waiting = commands.values();
  const outOfTries = new Set<Command>();
  async function send(command: Command, client: number): Promise<void> {
    const { by, method, path, body } = command;
    const options = { token: by.token, body, key: randomUUID() };
    for (let tries = 0; tries < 600; tries++) {
      const reply = await call(urls[(client + tries) % urls.length]!, method, path, options).catch(() => undefined);
      if (reply?.status === 200) return;
      if (reply && reply.status !== 503) throw new Error(`${path}: ${reply.status} ${JSON.stringify(reply.body)}`);
      if (reply?.body['name'] === 'TooMuchContention') outOfTries.add(command);
      else await sleep(100);
    }
    throw new Error(`${path} was not accepted by any replica`);
  }
  const began = performance.now();
  await Promise.all(
    Array.from({ length: CLIENTS }, async (_, client) => {
      for (const command of waiting) await send(command, client);
    }),
  );
  return { seconds: (performance.now() - began) / 1_000, outOfTries: outOfTries.size };
}
