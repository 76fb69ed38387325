// How soon the first alert leaves, and what the defence page costs at a million refusals against ten thousand.
import { partyStream, type PartyEvent } from '#community';
import { attemptStream, type AttemptEvent } from '#custody';
import { firstAlert } from './alerts.ts';
import { compared, interleaved, type Bench, type Emit } from './harness.ts';
import { idOf, memberOf, type Chapter } from './history.ts';
import { cpuSecondsOf, filledStore, startProduct, Voters } from './product.ts';

const FEW = 10_000;
const [PARTIES, MATERIALS] = [20, 10];

const partyOf = (n: number): string => idOf('party', n % PARTIES);

/** Outside parties in affiliated pairs. */
function* parties(): Generator<Chapter> {
  for (let n = 0; n < PARTIES; n += 1) {
    const party = partyOf(n);
    const events: PartyEvent[] = [{ type: 'PartyRegistered', data: { party, kind: 'external', name: `Party ${n}` } }];
    if (n % 2 === 1) events.push({ type: 'AffiliateDeclared', data: { party, affiliate: partyOf(n - 1) } });
    yield { stream: partyStream(party), before: 0, actor: memberOf(0), events };
  }
}

/** Every party is refused every material in turn, so both logs give a page of the same length. */
function* refusals(count: number): Generator<Chapter> {
  yield* parties();
  const actor = idOf('representative', 0);
  for (let n = 0; n < count; n += 1) {
    const attempt = idOf('refusal', n);
    const event: AttemptEvent = {
      type: 'SiphonAttempted',
      data: {
        attempt,
        actor,
        kind: 'automatic',
        act: 'request',
        party: partyOf(n),
        material: `material-${Math.floor(n / PARTIES) % MATERIALS}`,
        quantity: { amount: '100', unit: 'KGM' },
        clauses: [{ protocol: 'water', clause: 'untouchable', words: 'What is ours stays here.' }],
        charterRevision: 4,
      },
    };
    yield { stream: attemptStream(attempt), before: 0, actor, events: [event] };
  }
}

async function serviceWith(count: number, seconds: number) {
  const data = await filledStore({ members: 10, open: 0, events: 0 }, refusals(count));
  const headers = { accept: 'text/html', authorization: `Bearer ${(await Voters.of(data, 1)).token(0)}` };
  const service = await startProduct(data);
  const headline = `refused ${count.toLocaleString('en')} times`;
  // Hashing the log would otherwise go on in the background, and count as the page's CPU.
  await (await fetch(`http://127.0.0.1:${service.port}/record/checkpoint`, { headers })).text();

  /** The service's CPU for one showing, in ms. */
  async function cost(): Promise<number> {
    const before = cpuSecondsOf(service.pid);
    for (let times = 1; ; times += 1) {
      const page = await (await fetch(`http://127.0.0.1:${service.port}/defence`, { headers })).text();
      if (!page.includes(headline) || !page.includes('with Party'))
        throw new Error(`/defence does not show ${headline} and the parties: ${page.slice(0, 2_000)}`);
      const taken = cpuSecondsOf(service.pid) - before;
      if (taken >= seconds) return (taken / times) * 1000;
    }
  }
  return { service, cost };
}

async function pageGrowth(quick: boolean, emit: Emit): Promise<void> {
  const [count, rounds, seconds] = quick ? [50_000, 3, 0.5] : [1_000_000, 7, 1];
  const [few, many] = [await serviceWith(FEW, seconds), await serviceWith(count, seconds)];
  const contenders = { ours: many.cost, theirs: few.cost };
  // Not counted: compilers warm up.
  await interleaved(2, contenders);
  const costs = await interleaved(rounds, contenders);
  const against = `the same at ${FEW} refusals; here ${count}`;
  emit(compared({ name: 'defence/page-growth', unit: 'ms CPU', ...costs, against, bound: ['at most', 1.5] }));
  await Promise.all([few.service.stop(), many.service.stop()]);
}

export const bench: Bench = {
  name: 'defence',
  async run(options, emit) {
    await firstAlert(options, emit);
    await pageGrowth(options.quick, emit);
  },
};
