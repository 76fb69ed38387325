// How soon the first alert leaves, and what the defence page costs at a million refusals against ten thousand.
import { firstAlert, firstAlertDuringBuild } from './alerts.ts';
import { type Bench, type BenchOptions, compared, type Emit, interleaved, sized } from './harness.ts';
import { servingSecondsOf, startProduct, Voters } from './product.ts';
import { prepareStore } from './stores.ts';

const FEW = sized(10_000, 1_000);

async function serviceWith(count: number, seconds: number, keep?: string) {
  const data = await prepareStore('refusals', count, keep);
  const headers = { accept: 'text/html', authorization: `Bearer ${(await Voters.of(data, 1)).token(0)}` };
  const service = await startProduct(data);
  const headline = `>${count.toLocaleString('en')}</a></b>`;

  /** The service's CPU for one showing, in ms. */
  async function cost(): Promise<number> {
    const before = servingSecondsOf(service.pid);
    for (let times = 1; ; times += 1) {
      const page = await (await fetch(`http://127.0.0.1:${service.port}/defence`, { headers })).text();
      if (!page.includes(headline) || !page.includes('Party 1'))
        throw new Error(`/defence does not show ${headline} and the parties: ${page.slice(0, 2_000)}`);
      const taken = servingSecondsOf(service.pid) - before;
      if (taken >= seconds) return (taken / times) * 1000;
    }
  }
  return { service, cost };
}

async function pageGrowth({ quick, keep }: BenchOptions, emit: Emit): Promise<void> {
  const [count, rounds, seconds] = quick ? [sized(50_000, 2_000), 3, 0.5] : [1_000_000, 7, 1];
  const few = await serviceWith(FEW, seconds);
  const many = await serviceWith(count, seconds, keep);
  const contenders = { ours: many.cost, theirs: few.cost };
  // Not counted: compilers warm up.
  await interleaved(2, contenders);
  const costs = await interleaved(rounds, contenders);
  const against = `the same at ${FEW} refusals; here ${count}`;
  emit(
    compared({ name: 'defence/page-growth', unit: 'ms CPU', ...costs, against, bound: ['at most', 1.5] }),
    'The defence page with many refusals, against few',
  );
  await Promise.all([few.service.stop(), many.service.stop()]);
}

export const bench: Bench = {
  name: 'defence',
  async run(options, emit) {
    await firstAlert(emit);
    await firstAlertDuringBuild(options, emit);
    await pageGrowth(options, emit);
  },
};
