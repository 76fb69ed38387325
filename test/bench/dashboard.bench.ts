// What the dashboard costs: its page as the log grows and on a slow phone, and a year's series.
import { divideIntoSteps, stepAround } from '#kernel';
import { viewsCaughtUp, type Trial } from './handovers.ts';
import { compared, interleaved, type Bench, type BenchOptions, type Emit, type Figure } from './harness.ts';
import { copyOf, servingSecondsOf, startProduct, Voters } from './product.ts';
import { Reader, type Asked } from './reader.ts';
import { measureOnSlowPhone } from './slow-phone.ts';
import { prepareStore, TODAY } from './stores.ts';
import { MEMBERS } from './year.ts';

const FEW = 10_000;
/** The last twelve months. It must name the protocol that was enacted last. */
const DASHBOARD: Asked = ['/dashboard', 'Material 3 stays here'];
const OLD_TODAY: Asked = ['/', 'href="/my-page"'];

interface Site extends Trial {
  readonly reader: Reader;
}

async function open(data: string, root?: string): Promise<Site> {
  const service = await startProduct(data, root === undefined ? {} : { root });
  return { service, voters: await Voters.of(data, 2), reader: await Reader.of(service, data, MEMBERS - 1) };
}

/** Records an event first, so that no cache can answer what follows. Returns what the measure grew by, in ms. */
async function measureAfterChange(site: Site, measure: () => number, act: () => Promise<void>): Promise<number> {
  await viewsCaughtUp(site);
  const before = measure();
  await act();
  return measure() - before;
}

async function comparePages(few: Site, many: Site, { quick }: BenchOptions): Promise<Figure> {
  const showings = quick ? 15 : 40;
  const costOn = (site: Site) => async () => {
    const cpu = () => servingSecondsOf(site.service.pid) * 1000;
    let total = 0;
    for (let n = 0; n < showings; n += 1)
      total += await measureAfterChange(site, cpu, () => site.reader.ask(DASHBOARD, 'text/html'));
    return total / showings;
  };
  const contenders = { ours: costOn(many), theirs: costOn(few) };
  // Not counted: compilers warm up.
  await interleaved(3, contenders);
  const cost = await interleaved(quick ? 5 : 9, contenders);
  const against = 'the same at 10,000 events';
  return compared({ name: 'dashboard/page', unit: 'ms CPU', ...cost, against, bound: ['at most', 1.3] });
}

async function compareSeries(name: string, site: Site, rounds: number): Promise<Figure> {
  const year = { from: stepAround(TODAY, 'week', -52).from, to: stepAround(TODAY, 'week', -1).to };
  const query = `measure=inStock&by=material&step=week&from=${year.from}&to=${year.to}`;
  const timeOf = (reads: readonly Asked[]) => () =>
    measureAfterChange(
      site,
      () => performance.now(),
      async () => {
        for (const read of reads) await site.reader.ask(read, 'application/json');
      },
    );
  const contenders = {
    ours: timeOf([[`/series?${query}`, 'material-11']]),
    theirs: timeOf(divideIntoSteps(year, 'week').map(({ to }) => [`/totals?asOf=${to}`, 'material-11'])),
  };
  await interleaved(Math.ceil(rounds / 3), contenders);
  const took = await interleaved(rounds, contenders);
  const against = '52 reads of /totals?asOf=';
  return compared({ name, unit: 'ms', ...took, against, bound: ['at most', 0.1] });
}

async function onSlowPhone({ quick, baseline }: BenchOptions, emit: Emit): Promise<void> {
  const data = await prepareStore('year', FEW);
  const older = baseline === undefined ? undefined : await open(copyOf(data), baseline);
  const ours = await open(data);
  await measureOnSlowPhone(
    [
      {
        name: 'dashboard/phone',
        title: 'The dashboard',
        ours: [ours, DASHBOARD],
        baseline: older && [older, OLD_TODAY],
      },
    ],
    quick ? 3 : 15,
    emit,
  );
  await Promise.all([ours.service.stop(), older?.service.stop()]);
}

async function compareSizes(options: BenchOptions, emit: Emit): Promise<void> {
  const { quick, parts, keep } = options;
  const many = await open(await prepareStore('year', quick ? 100_000 : 1_000_000, keep));
  const few = await open(await prepareStore('year', FEW));
  if (parts.includes('page'))
    emit(await comparePages(few, many, options), 'The page on a long log, against a short one');
  if (parts.includes('series')) {
    emit(await compareSeries('dashboard/series', few, quick ? 5 : 25), 'A year’s series, against 52 reads of /totals');
    // `/totals` counts every blocked offer, so a round takes seconds here.
    emit(await compareSeries('dashboard/series-large', many, 3), 'The same on a long log');
  }
  await Promise.all([few.service.stop(), many.service.stop()]);
}

export const bench: Bench = {
  name: 'dashboard',
  parts: ['page', 'series', 'phone'],
  async run(options, emit) {
    if (options.parts.some((part) => part !== 'phone')) await compareSizes(options, emit);
    if (options.parts.includes('phone')) await onSlowPhone(options, emit);
  },
};
