// `npm run bench`: runs the benchmarks, and prints a short table as each one ends.
import { existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command, InvalidArgumentError, Option } from 'commander';
import { type Bench, type BenchOptions, SMALLEST } from './harness.ts';
import { formatTable, type Emitted } from './table.ts';

const BENCHES = new Map<string, () => Promise<{ bench: Bench }>>([
  ['append', () => import('./append.bench.ts')],
  ['asof', () => import('./asof.bench.ts')],
  ['backup', () => import('./backup.bench.ts')],
  ['chain', () => import('./chain.bench.ts')],
  ['crawl', () => import('./crawl.bench.ts')],
  ['custody', () => import('./custody.bench.ts')],
  ['dashboard', () => import('./dashboard.bench.ts')],
  ['defence', () => import('./defence.bench.ts')],
  ['downloads', () => import('./downloads.bench.ts')],
  ['hall', () => import('./hall.bench.ts')],
  ['live', () => import('./live.bench.ts')],
  ['pages', () => import('./pages.bench.ts')],
  ['peers', () => import('./peers.bench.ts')],
  ['projection', () => import('./projection.bench.ts')],
  ['rebuild', () => import('./rebuild.bench.ts')],
  ['record', () => import('./record.bench.ts')],
  ['sales', () => import('./sales.bench.ts')],
  ['payday', () => import('./payday.bench.ts')],
  ['startup', () => import('./startup.bench.ts')],
  ['tally', () => import('./tally.bench.ts')],
  ['uploads', () => import('./uploads.bench.ts')],
  ['visible', () => import('./visible.bench.ts')],
  ['votes', () => import('./votes.bench.ts')],
]);
const NAMES = [...BENCHES.keys()];
/** `peers` runs only when it is named, because it installs packages of its own. */
const BY_DEFAULT = NAMES.filter((name) => name !== 'peers');

function parseCheckout(directory: string): string {
  if (existsSync(join(directory, 'dist/cli.js'))) return resolve(directory);
  throw new InvalidArgumentError('It must be a checkout in which `npm run build` has been run.');
}

function parseDirectory(directory: string): string {
  try {
    mkdirSync(directory, { recursive: true });
  } catch (error) {
    throw new InvalidArgumentError(`It cannot be used as a directory (${String(error)}).`);
  }
  return resolve(directory);
}

const program: Command = new Command('npm run bench --')
  .argument('[names...]', `${NAMES.join(', ')}; or parts of one, as in pages/cost,phone`)
  .option('--quick', 'smaller logs and fewer rounds, for a rough result', false)
  .addOption(
    new Option('--smallest', 'only check that its first part runs: the figures mean nothing').implies({ quick: true }),
  )
  .option('--detail', 'print every figure as a line of JSON, instead of the tables', false)
  .option('--keep <directory>', 'keep the large stores here, and reuse them in later runs', parseDirectory)
  .option(
    '--baseline <directory>',
    'a built checkout of 1.0 or later, to compare with for votes, sales, handovers and the hall, and on the slow phone',
    parseCheckout,
  )
  .showHelpAfterError()
  .parse();
const { quick, smallest, detail, keep, baseline } = program.opts<
  Pick<BenchOptions, 'quick' | 'keep' | 'baseline'> & { detail: boolean; smallest?: true }
>();

if (smallest) process.env[SMALLEST] = 'yes';

async function findBench(asked: string) {
  const [name = '', list] = asked.split(/\/(.*)/);
  const load = BENCHES.get(name) ?? program.error(`error: no benchmark is named '${name}'`);
  const { bench } = await load();
  const known = bench.parts ?? [];
  const parts = list?.split(',') ?? (smallest ? known.slice(0, 1) : known);
  const unknown = parts.find((part) => !known.includes(part));
  if (unknown !== undefined)
    program.error(`error: ${name} has no part '${unknown}'. It has ${known.join(', ') || 'none'}.`);
  return { bench, parts };
}

// Check every name first, so that a typing error does not show only after a long run.
const chosen = await Promise.all((program.args.length > 0 ? program.args : BY_DEFAULT).map(findBench));
const eventStoreDb = process.env['BIOLITHIC_TEST_EVENTSTOREDB'];
for (const { bench, parts } of chosen) {
  const emitted: Emitted[] = [];
  console.error(`Running ${bench.name} …`);
  await bench.run({ quick, parts, eventStoreDb, baseline, keep }, (figure, headline) => {
    if (detail) console.log(JSON.stringify(figure));
    else emitted.push({ figure, headline });
  });
  if (!detail) console.log(`${formatTable(quick ? `${bench.name} (quick)` : bench.name, emitted)}\n`);
}
