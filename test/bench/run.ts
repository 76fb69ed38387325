// `npm run bench [-- NAME …] [-- --quick] [-- --baseline|--previous|--keep DIRECTORY]`: runs the benchmarks and prints one JSON line per figure.
import { parseArgs } from 'node:util';
import type { Bench } from './harness.ts';

const benches: Record<string, () => Promise<{ bench: Bench }>> = {
  append: () => import('./append.bench.ts'),
  asof: () => import('./asof.bench.ts'),
  custody: () => import('./custody.bench.ts'),
  dashboard: () => import('./dashboard.bench.ts'),
  defence: () => import('./defence.bench.ts'),
  live: () => import('./live.bench.ts'),
  pages: () => import('./pages.bench.ts'),
  peers: () => import('./peers.bench.ts'),
  rebuild: () => import('./rebuild.bench.ts'),
  record: () => import('./record.bench.ts'),
  startup: () => import('./startup.bench.ts'),
  tally: () => import('./tally.bench.ts'),
  uploads: () => import('./uploads.bench.ts'),
  visible: () => import('./visible.bench.ts'),
  votes: () => import('./votes.bench.ts'),
};

/** Those that install something of their own first. */
const onlyWhenNamed = ['peers'];

const { values, positionals } = parseArgs({
  options: {
    quick: { type: 'boolean', default: false },
    baseline: { type: 'string' },
    previous: { type: 'string' },
    keep: { type: 'string' },
  },
  allowPositionals: true,
});
const unknown = positionals.filter((name) => !Object.hasOwn(benches, name.replace(/\/.*/, '')));
if (unknown.length > 0) {
  console.error(`No benchmark is named ${unknown.join(', ')}. There are: ${Object.keys(benches).join(', ')}.`);
  process.exit(2);
}

for (const asked of positionals.length > 0
  ? positionals
  : Object.keys(benches).filter((one) => !onlyWhenNamed.includes(one))) {
  const [name = '', part] = asked.split('/');
  const { bench } = await benches[name]!();
  const eventStoreDb = process.env['BIOLITHIC_TEST_EVENTSTOREDB'];
  const { quick, baseline, previous, keep } = values;
  await bench.run({ quick, part, eventStoreDb, baseline, previous, keep }, (figure) =>
    console.log(JSON.stringify(figure)),
  );
}
