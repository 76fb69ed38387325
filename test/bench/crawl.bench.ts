// Reads everything in two histories, one ten times the other. Prints what costs more than twice as much for the
// same length of answer, what makes others wait, and what it could not reach.
import assert from 'node:assert/strict';
import { planCrawl, SPREADSHEETS, UNREACHABLE, type Read } from './crawl-plan.ts';
import { makeUnlistedThings, Site } from './crawl-site.ts';
import {
  type Bench,
  type BenchOptions,
  compared,
  type Emit,
  type Figure,
  interleaved,
  sized,
  stated,
} from './harness.ts';
import { newDirectory, startCpuWatch, startProduct } from './product.ts';
import { repeatExample } from './repeated.ts';
import { keepStore } from './stores.ts';
import { watch } from './waiting.ts';

const READERS = ['steward', 'member', 'outsider', 'visitor'];
const MAX_GROWTH = 2;
const MAX_WAIT_MS = 500;
/** A smaller difference in CPU is noise. */
const MIN_DIFFERENCE_MS = 3;

/** The reads that may grow, by their reason. None may make others wait. */
const EXCEPTIONS: Readonly<Record<string, readonly string[]>> = {
  'worked out from the log itself, on a worker thread': [
    ...['recount', 'outlook', 'tally-over-time', 'delegates', 'preview', 'disputes/:'].map(
      (one) => `/proposals/:/${one}`,
    ),
    ...['case', 'meeting', 'refusal', 'vote'].flatMap((kind) => [
      `/case-files/${kind}/:`,
      `/case-files/${kind}/:/about`,
    ]),
    '/sessions/:/minutes',
    '/network/gate',
  ],
  'adds up what happened in its period': [
    '/series?measure=votes',
    '/series?measure=turnout',
    '/dashboard',
    '/embed/custody',
    '/embed/protocols',
    '/proposals?from',
    '/gatherings/:',
    '/gatherings/:/material',
    '/movements?measure=lost',
    '/movements?measure=lostOrStolen',
    '/sales',
    '/sales/totals',
  ],
  'goes through the lots now at a place, or of an owner': [
    '/places',
    '/places/:',
    '/places/:/name',
    '/balances?place',
    '/balances?owner',
    '/lots?owner',
    '/yields/:',
    '/yields/school-gardens',
  ],
  'reads more than it shows, up to a limit': ['/search', '/transfers?state', '/requests?state', '/parties/:/epcis'],
};
const FOR_OUTSIDERS = 'picks out what an outside party may see';
const PICKED_OUT = [
  '/lots',
  '/lots/:',
  '/lots/:/handover',
  '/lots/:/change/split',
  '/lots/:/change/used',
  '/labels',
  '/materials',
  '/materials/:',
  '/balances',
  '/containers/new',
  '/transfers',
  '/transfers/:/arrival',
  '/movements',
  '/facilities/:/runs',
  '/denied-offers',
  '/sabotage',
];

/** An entry covers its path with any further query, and no path below it. */
function findException({ kind, reader }: Read): string | undefined {
  const covers = (entry: string) => kind.startsWith(entry) && /^($|[?&=])/.test(kind.slice(entry.length));
  if (reader === 'outsider' && PICKED_OUT.some(covers)) return FOR_OUTSIDERS;
  return Object.keys(EXCEPTIONS).find((reason) => EXCEPTIONS[reason]?.some(covers));
}

/** In a refusal's name, or in its words on a page. */
const OVER_LIMIT = /too ?(many|much|long|large)|has more than/i;
const NOT_COMPARED = 'not compared, being over its stated limit or addressed by a log position';

/** The history must repeat what has ended, and not what is open. Otherwise the figures would mean nothing. */
async function checkRepetition(site: Site, times: number): Promise<void> {
  const expected = {
    '/incidents?state=closed': times,
    '/incidents?state=open': 1,
    '/sessions?state=convened': 2,
    '/holds': times,
    '/polls': times + 1,
  };
  for (const [address, count] of Object.entries(expected)) {
    const { rows } = await site.read<{ rows: unknown[] }>(address);
    assert.equal(rows.length, count, `${address} has ${rows.length} rows instead of ${count}`);
  }
}

async function startSites({ quick, keep }: BenchOptions): Promise<[few: Site, many: Site]> {
  const play = async () => {
    const data = newDirectory();
    await (await startProduct(data, { isExample: true })).stop();
    return data;
  };
  const example = await keepStore('example', play, keep);
  const start = async (times: number) => {
    const make = async () => {
      const data = await repeatExample(example, times);
      await (await Site.start(data)).service.stop();
      return data;
    };
    return Site.start(await keepStore(`repeated-${times}`, make, keep));
  };
  const times = sized(quick ? 10 : 20, 1);
  const few = await start(times);
  await checkRepetition(few, times).catch(async (error: unknown) => {
    await few.service.stop();
    throw error;
  });
  return [few, await start(sized(10 * times, 2))];
}

async function measure(site: Site, read: Read, address: string) {
  const cpuTaken = startCpuWatch(site.service.pid);
  const began = performance.now();
  const { status, text } = await site.get({ ...read, address });
  const isOverLimit = status === 422 && OVER_LIMIT.test(text);
  return { address, status, isOverLimit, length: text.length, elapsed: performance.now() - began, cpu: cpuTaken() };
}

type Measured = Awaited<ReturnType<typeof measure>>;

/** An answer that has grown may cost twice as much for each byte. */
const limitFor = (few: Measured, many: Measured): number => MAX_GROWTH * Math.max(1, many.length / few.length || 1);

const isOver = (limit: number, few: number, many: number) => many > limit * few && many - few > MIN_DIFFERENCE_MS;

/** Measures again, after a change each time. Noise only adds, so the cheapest round counts. */
async function confirmGrowth(few: Site, many: Site, read: Read, address: string, limit: number) {
  const costOn = (site: Site) => async () => {
    await site.change();
    return (await measure(site, read, address)).cpu;
  };
  let small = Infinity;
  let large = Infinity;
  for (let rounds = 0; rounds < 3; rounds += 1) {
    const costs = await interleaved(2, { few: costOn(few), many: costOn(many) });
    [small, large] = [Math.min(small, ...costs.few), Math.min(large, ...costs.many)];
    if (!isOver(limit, small, large)) return undefined;
  }
  return [small, large] as const;
}

async function confirmWait(site: Site, read: Read, address: string): Promise<number | undefined> {
  let least = Infinity;
  for (let round = 0; round < 2 && least > MAX_WAIT_MS; round += 1) {
    await site.change();
    least = Math.min(least, (await watch(site.service, () => site.get({ ...read, address }))).wait);
  }
  return least > MAX_WAIT_MS ? least : undefined;
}

const titleOf = ({ kind, format, reader }: Read): string => `${kind} (${format}, ${reader})`;

/** Reads each address in both histories. The short one is read twice, as a slow first read there would hide growth. */
async function measureRead(few: Site, many: Site, read: Read): Promise<[small: Measured, large: Measured][]> {
  const pairs: [Measured, Measured][] = [];
  for (const address of read.addresses) {
    const first = await measure(few, read, address);
    const second = await measure(few, read, address);
    pairs.push([first.cpu < second.cpu ? first : second, await measure(many, read, address)]);
  }
  return pairs;
}

const toGrowth = (read: Read, small: number, large: number, limit?: number): Figure =>
  compared({
    name: `crawl/growth ${titleOf(read)}`,
    unit: 'ms CPU',
    ours: [large],
    theirs: [small],
    against: 'a tenth of the history',
    ...(limit && { bound: ['at most', Math.floor(limit * 10) / 10] }),
  });

async function compareReads(
  few: Site,
  many: Site,
  reads: readonly Read[],
  emit: Emit,
): Promise<[reason: string, Figure][]> {
  const excused: [string, Figure][] = [];
  const suspects: [Read, Measured, Measured][] = [];
  for (const read of reads) {
    const pairs = await measureRead(few, many, read);
    const answered = pairs.filter((pair) => pair.every(({ status }) => status === 200));
    const status = Math.max(...pairs.flat().map((one) => one.status));
    if (answered.length === 0 || status >= 500) {
      const figure = stated(`crawl/status ${titleOf(read)}`, 'status', status, 1);
      const isMoved = status === 404 && read.addresses.every((address) => /\/\d+(\/|$)/.test(address));
      if (pairs.flat().some(({ isOverLimit }) => isOverLimit) || isMoved) excused.push([NOT_COMPARED, figure]);
      else emit({ ...figure, reached: false }, `${titleOf(read)} is refused`);
    }
    // Nobody can have waited for longer than the answer took.
    const [, slow] = answered.find(([, { elapsed }]) => elapsed > MAX_WAIT_MS) ?? [];
    const wait = slow && (await confirmWait(many, read, slow.address));
    if (wait)
      emit(
        stated(`crawl/wait ${titleOf(read)}`, 'ms', wait, 2, ['at most', MAX_WAIT_MS]),
        `Others wait for ${titleOf(read)}`,
      );
    const [worst] = answered
      .filter(([small, large]) => isOver(limitFor(small, large), small.cpu, large.cpu))
      .toSorted(([, a], [, b]) => b.cpu - a.cpu);
    // A workbook is compressed, so its length says little. Its CSV has the same rows.
    if (worst && read.format !== 'workbook') suspects.push([read, ...worst]);
  }
  for (const [read, small, large] of suspects) {
    const reason = findException(read);
    if (reason) excused.push([reason, toGrowth(read, small.cpu, large.cpu)]);
    const limit = limitFor(small, large);
    const costs = !reason && (await confirmGrowth(few, many, read, large.address, limit));
    if (costs) emit(toGrowth(read, ...costs, limit), `${titleOf(read)} grows`);
  }
  return excused;
}

export const bench: Bench = {
  name: 'crawl',
  parts: [...READERS, 'downloads'],
  async run(options, emit) {
    const [few, many] = await startSites(options);
    const unlisted = await makeUnlistedThings(few);
    await makeUnlistedThings(many);
    const { reads, unreached } = await planCrawl(
      few,
      unlisted,
      READERS.filter((one) => options.parts.includes(one)),
    );
    for (const path of unreached) {
      const figure = stated(`crawl/unreached ${path}`, 'route', 1, 1);
      const reason = UNREACHABLE[path];
      emit(
        reason ? figure : { ...figure, reached: false },
        reason ? `Exception: ${path} is not reached, as ${reason}` : `${path} is not reached`,
      );
    }
    for (const path of Object.keys(UNREACHABLE).filter((one) => !unreached.includes(one)))
      emit({ ...stated(`crawl/reached ${path}`, 'route', 1, 1), reached: false }, `${path} needs no exception`);
    // Downloads come last, because their garbage makes whatever follows look dearer.
    const partOf = ({ format, reader }: Read) =>
      format in SPREADSHEETS || format === 'file' ? 'downloads' : READERS.includes(reader) ? reader : 'steward';
    const excused: [string, Figure][] = [];
    for (const part of options.parts) {
      const own = reads.filter((read) => partOf(read) === part).slice(0, sized(Infinity, 10));
      excused.push(...(await compareReads(few, many, own, emit)));
      emit(stated(`crawl/${part}`, 'kinds of read', own.length, 1), `Compared: ${part}`);
    }
    for (const [reason, found] of Map.groupBy(excused, ([one]) => one)) {
      const figures = found.map(([, figure]) => figure);
      for (const figure of figures) emit(figure);
      const dearest = figures.reduce((a, b) => (b.value > a.value ? b : a));
      emit({ ...dearest, name: 'crawl/exception' }, `Exception, ${figures.length} reads: ${reason}`);
    }
    await Promise.all([few.service.stop(), many.service.stop()]);
  },
};
