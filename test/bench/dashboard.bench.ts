// What the dashboard costs: its page as the log grows and on a slow phone, a year's series, and its sums on every handover.
// `dashboard/page`, `dashboard/series`, `dashboard/phone` and `dashboard/handovers` run one part.
import { cpSync, existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { addDays, dayOf, divideIntoSteps, stepAround } from '#kernel';
import { findChromium, startChromium } from '../support/chromium.ts';
import { createHandoverPlayer, newLots, representedParty, viewsCaughtUp, type Trial } from './handovers.ts';
import { compared, interleaved, type Bench, type BenchOptions, type Figure } from './harness.ts';
import { memberOf, TIME_ZONE } from './history.ts';
import { copyOf, cpuSecondsOf, filledStore, servingSecondsOf, startProduct, Voters } from './product.ts';
import { Reader, type Asked } from './reader.ts';
import { readableAfter } from './slow-phone.ts';
import { DAYS, MEMBERS, yearOf } from './year.ts';

const FEW = 10_000;
const TODAY = dayOf(Date.now(), TIME_ZONE);
/** The last twelve months. It must name the protocol that was enacted last. */
const DASHBOARD: Asked = ['/dashboard', 'Material 3 stays here'];
const OLD_TODAY: Asked = ['/', 'href="/my-page"'];

interface Site extends Trial {
  readonly reader: Reader;
}

function fillYear(events: number): Promise<string> {
  const foundedAt = Date.parse(`${addDays(TODAY, -DAYS)}T12:00:00Z`);
  const size = { members: MEMBERS, open: 0, events: 0, foundedAt };
  return filledStore(size, (sealedText) => yearOf(events, foundedAt, sealedText));
}

/** The large store. If it is kept, later runs on the same day need not fill it or build its views again. */
async function prepareYear(events: number, keep: string | undefined): Promise<string> {
  if (keep === undefined) return fillYear(events);
  const kept = join(keep, `dashboard-${events}-${TODAY}`);
  if (!existsSync(kept)) {
    cpSync(await fillYear(events), `${kept}.part`, { recursive: true });
    renameSync(`${kept}.part`, kept);
  }
  return kept;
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

async function compareOnSlowPhone(baseline: string, { quick }: BenchOptions): Promise<Figure> {
  const chromium = findChromium();
  if (chromium === undefined) throw new Error('Install Chromium to measure pages on a slow phone.');
  const data = await fillYear(FEW);
  const older = await open(copyOf(data), baseline);
  const [ours, browser] = [await open(data), await startChromium(chromium)];
  const waitFor =
    (page: Asked, { service, reader }: Site) =>
    async () => {
      await reader.ask(page, 'text/html');
      return readableAfter(browser, `http://127.0.0.1:${service.port}${page[0]}`, reader.cookie);
    };
  const contenders = { ours: waitFor(DASHBOARD, ours), theirs: waitFor(OLD_TODAY, older) };
  await interleaved(1, contenders);
  const waits = await interleaved(quick ? 5 : 15, contenders);
  await Promise.all([browser.close(), ours.service.stop(), older.service.stop()]);
  return compared({
    name: 'dashboard/phone',
    unit: 'ms',
    ...waits,
    against: 'the baseline’s Today',
    bound: ['at most', 1],
  });
}

/** Every handover is a sale to an outside party or back, because only those change the dashboard's sums. */
async function compareHandovers(previous: string, { quick }: BenchOptions): Promise<Figure> {
  const data = await filledStore({ members: 10, open: 0, events: 0 });
  // Before the store is copied: this makes the key that signs tokens.
  const voters = await Voters.of(data, 2);
  const services = [await startProduct(copyOf(data), { root: previous }), await startProduct(data)] as const;
  async function prepare(trial: Trial) {
    const buyer = await representedParty(trial, 'external', 1);
    const lots = await newLots(trial, quick ? 300 : 1_000, memberOf(0), memberOf(0));
    const handOver = createHandoverPlayer(trial, lots, [memberOf(0), buyer], 'ownership-and-custody');
    return async (): Promise<number> => {
      const before = cpuSecondsOf(trial.service.pid);
      for (const _ of ['there', 'back']) await handOver(trial.service);
      // The views that nobody waits for commit a moment later.
      await sleep(300);
      return ((cpuSecondsOf(trial.service.pid) - before) * 1000) / (lots.length * 2);
    };
  }
  const contenders = {
    theirs: await prepare({ service: services[0], voters }),
    ours: await prepare({ service: services[1], voters }),
  };
  await interleaved(quick ? 1 : 2, contenders);
  const cost = await interleaved(quick ? 3 : 10, contenders);
  await Promise.all(services.map((service) => service.stop()));
  return compared({
    name: 'dashboard/handovers',
    unit: 'ms CPU',
    ...cost,
    against: 'the previous build',
    bound: ['at most', 1.05],
  });
}

async function* measure(options: BenchOptions): AsyncGenerator<Figure> {
  const { quick, part, baseline, previous, keep } = options;
  const isAsked = (name: string): boolean => part?.split(',').includes(name) ?? true;
  if (isAsked('page') || isAsked('series')) {
    const many = await open(await prepareYear(quick ? 100_000 : 1_000_000, keep));
    const few = await open(await fillYear(FEW));
    if (isAsked('page')) yield await comparePages(few, many, options);
    if (isAsked('series')) {
      yield await compareSeries('dashboard/series', few, 25);
      // `/totals` counts every blocked offer, so a round takes seconds here.
      yield await compareSeries('dashboard/series-large', many, 3);
    }
    await Promise.all([few.service.stop(), many.service.stop()]);
  }
  if (isAsked('phone')) {
    if (baseline === undefined) console.error('The slow phone was left out: it needs --baseline DIRECTORY.');
    else yield await compareOnSlowPhone(baseline, options);
  }
  if (isAsked('handovers')) {
    if (previous === undefined) console.error('Handovers were left out: they need --previous DIRECTORY.');
    else yield await compareHandovers(previous, options);
  }
}

const toRow = ({ name, unit, value, against, ratio, toReach, reached }: Figure): string[] => [
  name,
  `${value} ${unit}`,
  `${against?.value} for ${against?.name}`,
  String(ratio),
  `${toReach}${reached ? '' : ', missed'}`,
];

function formatTable(figures: readonly Figure[]): string {
  const rows = [['Figure', 'Measured', 'Against', 'Ratio', 'Target'], ...figures.map(toRow)];
  const widthOf = (column: number) => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows
    .map((row) =>
      row
        .map((cell, column) => cell.padEnd(widthOf(column)))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

export const bench: Bench = {
  name: 'dashboard',
  async run(options, emit) {
    const figures: Figure[] = [];
    for await (const figure of measure(options)) {
      emit(figure);
      figures.push(figure);
    }
    // Standard output has only the JSON lines.
    if (figures.length > 0) console.error(`\n${formatTable(figures)}`);
  },
};
