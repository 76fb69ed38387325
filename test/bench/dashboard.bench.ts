// What the dashboard costs: its page as the log grows and on a slow phone, a year's series, and "What changed?".
import { addDays, divideIntoSteps, stepAround } from '#kernel';
import { post, viewsCaughtUp, type Trial } from './handovers.ts';
import { type Bench, type BenchOptions, compared, type Emit, type Figure, interleaved, sized } from './harness.ts';
import { COMMUNITY, lotOf, material } from './history.ts';
import { copyOf, servingSecondsOf, startProduct, Voters } from './product.ts';
import { Reader, type Asked } from './reader.ts';
import { measureOnSlowPhone } from './slow-phone.ts';
import { prepareStore, TODAY } from './stores.ts';
import { DAYS, MEMBERS } from './year.ts';

const FEW = 10_000;
/** The last twelve months. It must name the protocol that was enacted last. */
const DASHBOARD: Asked = ['/dashboard', 'Material 3 stays here'];
const PROTOCOL: Asked = ['/protocols/keep-0', 'Still here'];
const OLD_TODAY: Asked = ['/', 'href="/my-page"'];

const between = (start: number, end: number): string =>
  `from=${addDays(TODAY, start - DAYS)}&to=${addDays(TODAY, end - DAYS)}`;

/** Each shows as many entries on a long log as on a short one. They lie in its first months, under all the others. */
const CHANGES: Readonly<Record<string, Asked>> = {
  stock: [`/stock/changes?${between(10, 100)}`, 'Earlier entries'],
  material: [`/stock/changes?${between(10, 100)}&material=${material(5)}`, 'Earlier entries'],
  'rare-material': [`/stock/changes?${between(0, DAYS)}&material=rare`, 'Late entry'],
  lot: [`/record/compare?about=${lotOf(1)}&${between(-1, 100)}`, 'took in'],
  protocol: [`/record/compare?about=protocol:keep-0&${between(-1, DAYS)}`, 'came into force'],
  charter: [`/record/compare?about=charter&${between(-1, DAYS)}`, ' founded '],
};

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

async function comparePages(
  name: string,
  page: Asked | ((site: Site) => Asked),
  few: Site,
  many: Site,
  { quick }: BenchOptions,
  most = 1.3,
): Promise<Figure> {
  const showings = sized(quick ? 15 : 40, 3);
  const costOn = (site: Site) => async () => {
    const cpu = () => servingSecondsOf(site.service.pid) * 1000;
    let total = 0;
    for (let n = 0; n < showings; n += 1)
      total += await measureAfterChange(site, cpu, () =>
        site.reader.ask(typeof page === 'function' ? page(site) : page, 'text/html'),
      );
    return total / showings;
  };
  const contenders = { ours: costOn(many), theirs: costOn(few) };
  // Not counted: compilers warm up.
  await interleaved(3, contenders);
  const cost = await interleaved(quick ? 5 : 9, contenders);
  const against = 'the same at 10,000 events';
  return compared({ name, unit: 'ms CPU', ...cost, against, bound: ['at most', most] });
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
    theirs: timeOf(divideIntoSteps(year, 'week').map(({ to }) => [`/balances?asOf=${to}`, 'material-11'])),
  };
  await interleaved(Math.ceil(rounds / 3), contenders);
  const took = await interleaved(rounds, contenders);
  const against = '52 reads of /balances?asOf=';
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

async function takeInRareLoad(site: Site): Promise<void> {
  await post(site, '/materials', { material: 'rare', name: 'Rare', productClass: 'reclaimed' });
  const { id: place } = (await post(site, '/places', { name: 'Shelf', party: COMMUNITY })).body;
  const load = { material: 'rare', quantity: { amount: '1', unit: 'KGM' }, provenance: 'Quay', confirmed: true };
  const occurredAt = `${addDays(TODAY, 10 - DAYS)}T12:00:00Z`;
  await post(site, '/intakes', { ...load, occurredAt, owner: COMMUNITY, custodian: COMMUNITY, place });
}

/** Two reports that follow each other, and a load that is entered late for the second. */
async function publishChangedReport(site: Site): Promise<Asked> {
  const day = (n: number) => addDays(TODAY, n - DAYS);
  await post(site, '/documentaries', { title: 'Before', from: day(0), to: day(20) });
  const { id } = (await post(site, '/documentaries', { title: 'A year', from: day(21), to: day(385) })).body;
  const { id: place } = (await post(site, '/places', { name: 'Back shed', party: COMMUNITY })).body;
  const load = { material: material(5), quantity: { amount: '1', unit: 'KGM' }, provenance: 'Quay', place };
  await post(site, '/intakes', { ...load, occurredAt: `${day(50)}T12:00:00Z`, owner: COMMUNITY, custodian: COMMUNITY });
  return [`/documentaries/${String(id)}/report`, 'See the later entries'];
}

async function compareSizes(options: BenchOptions, emit: Emit): Promise<void> {
  const { quick, parts, keep } = options;
  const many = await open(await prepareStore('year', quick ? 100_000 : 1_000_000, keep));
  const few = await open(await prepareStore('year', FEW));
  if (parts.includes('page'))
    emit(
      await comparePages('dashboard/page', DASHBOARD, few, many, options),
      'The page on a long log, against a short one',
    );
  if (parts.includes('protocol'))
    emit(await comparePages('dashboard/protocol', PROTOCOL, few, many, options, 1.5), 'The same for a protocol’s page');
  if (parts.includes('report')) {
    const pages = new Map([
      [few, await publishChangedReport(few)],
      [many, await publishChangedReport(many)],
    ]);
    const figure = await comparePages('dashboard/report', (site) => pages.get(site) as Asked, few, many, options, 1.5);
    emit(figure, 'The same for a report that a later entry has changed');
  }
  if (parts.includes('series')) {
    emit(await compareSeries('dashboard/series', few, quick ? 5 : 25), 'A year’s series, against 52 reads of /totals');
    emit(await compareSeries('dashboard/series-large', many, quick ? 5 : 25), 'The same on a long log');
  }
  if (parts.includes('changes')) {
    await Promise.all([few, many].map(takeInRareLoad));
    for (const [name, page] of Object.entries(CHANGES))
      emit(await comparePages(`dashboard/changes-${name}`, page, few, many, options), `What changed: ${name}`);
  }
  await Promise.all([few.service.stop(), many.service.stop()]);
}

export const bench: Bench = {
  name: 'dashboard',
  parts: ['page', 'protocol', 'report', 'series', 'changes', 'phone'],
  async run(options, emit) {
    if (options.parts.some((part) => part !== 'phone')) await compareSizes(options, emit);
    if (options.parts.includes('phone')) await onSlowPhone(options, emit);
  },
};
