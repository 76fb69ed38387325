// What pages cost the service beside the JSON reads that tell the same, and with a million events behind them against a thousand. CPU of the service's
// process for each showing, compression of the page included, as browsers ask for it.
// With `--baseline`, the slow phone also loads that build's pages.
import { compared, interleaved, worstOf, type Bench, type BenchOptions, type Emit, type Figure } from './harness.ts';
import { lotOf, memberOf, openProposal, outsidersLot } from './history.ts';
import { copyOf, load, startProduct, Voters, type Running } from './product.ts';
import { Reader, type Asked } from './reader.ts';
import { measureOnSlowPhone, type PhoneTrial } from './slow-phone.ts';
import { prepareStore, VILLAGE } from './stores.ts';

/** So many members vote on each open proposal; the reader is none of them. */
const VOTING = 60;
const READER = VOTING;

interface Shown {
  /** The page's name in the table, if it has a row there. */
  readonly title?: string;
  readonly page: Asked;
  /** The reads that a program would need to tell what the page tells. */
  readonly reads: readonly Asked[];
}

const PROPOSAL = openProposal(0);
const PROPOSAL_PAGE: Asked = [`/proposals/${PROPOSAL}`, `/proposals/${PROPOSAL}/ballot`];
const PROPOSAL_READ: Asked = [`/proposals/${PROPOSAL}`, `"yes":${(VOTING * 2) / 3}`];
const LOTS_PAGE: Asked = ['/lots', 'Material 2'];
const LOTS_READS: readonly Asked[] = [
  ['/lots?limit=25', lotOf(0)],
  ['/balances', 'material-0'],
];
const EMPTY = '"rows":[]';

const PAGES: Readonly<Record<'today' | 'proposal' | 'proposal-whole' | 'proposals' | 'lots' | 'lots-whole', Shown>> = {
  today: {
    title: 'Today',
    // Only who is signed in has a page of their own.
    page: ['/', 'href="/my-page"'],
    reads: [
      ['/community', '"Bench"'],
      ['/my-page', memberOf(READER)],
      ['/proposals?state=failed&limit=6', 'NotApproved'],
      ['/proposals?state=deliberation&limit=6', EMPTY],
      ['/roles', 'steward'],
      ['/sessions?state=closed&limit=6', EMPTY],
      ['/stories?limit=6', EMPTY],
      ['/gatherings?limit=3', EMPTY],
      ['/deadlines', '"rows"'],
      ['/live', EMPTY],
    ],
  },
  // Beside its own address alone, and with the comments and the proposer's name, which the page tells too.
  proposal: { page: PROPOSAL_PAGE, reads: [PROPOSAL_READ] },
  'proposal-whole': {
    title: 'A proposal',
    page: PROPOSAL_PAGE,
    reads: [PROPOSAL_READ, [`/proposals/${PROPOSAL}/comments`, EMPTY], [`/members/${memberOf(1)}`, 'Somebody']],
  },
  proposals: {
    title: 'Decisions',
    page: ['/proposals', `/proposals/${PROPOSAL}`],
    reads: [
      ['/proposals?state=voting&limit=20', PROPOSAL],
      ['/proposals?state=failed&limit=8', 'NotApproved'],
    ],
  },
  // Beside lots and sums with bare ids, and with the names of materials, holders and parties, which the page tells too.
  lots: { page: LOTS_PAGE, reads: LOTS_READS },
  'lots-whole': {
    title: 'Materials',
    page: LOTS_PAGE,
    reads: [...LOTS_READS, ['/materials', 'material-0'], ['/members?limit=25', 'Somebody'], ['/parties', '"rows"']],
  },
};

interface Site {
  readonly service: Running;
  readonly events: number;
  readonly reader: Reader;
  readonly outsider: Reader;
}

async function started(data: string, events: number, root?: string): Promise<Site> {
  const service = await startProduct(data, root === undefined ? {} : { root });
  await load(service.port, (await Voters.of(data, VOTING)).next(VOTING * VILLAGE.open), 200);
  const reader = await Reader.of(service, data, READER);
  const outsider = await Reader.of(service, data, VILLAGE.members);
  return { service, events, reader, outsider };
}

interface Run {
  readonly rounds: number;
  /** Seconds of CPU for each measurement. */
  readonly enough: number;
  /** The large log's size, in words. */
  readonly size: string;
  readonly emit: Emit;
}

async function compareCosts(few: Site, many: Site, { rounds, enough, size, emit }: Run): Promise<void> {
  for (const [name, { title, page, reads }] of Object.entries(PAGES)) {
    const html =
      ({ reader }: Site) =>
      () =>
        reader.costOf([page], 'text/html', enough);
    const json =
      ({ reader }: Site) =>
      () =>
        reader.costOf(reads, 'application/json', enough);
    const contenders = { few: html(few), fewRead: json(few), many: html(many), manyRead: json(many) };
    // A first round, not counted: compilers warm up, and what is remembered between two visits is found out.
    await interleaved(1, contenders);
    const cost = await interleaved(rounds, contenders);
    const unit = 'ms CPU';
    const against = reads.length === 1 ? 'the same as JSON' : `the same as JSON, by ${reads.length} reads`;
    emit(
      compared({
        name: `pages/${name}-1k`,
        unit,
        ours: cost.few,
        theirs: cost.fewRead,
        against,
        bound: ['at most', 2],
      }),
    );
    emit(
      compared({
        name: `pages/${name}-${size}`,
        unit,
        ours: cost.many,
        theirs: cost.manyRead,
        against,
        bound: ['at most', 2],
      }),
      title && `${title}, against its JSON reads`,
    );
    emit(
      compared({
        name: `pages/${name}-growth`,
        unit,
        ours: cost.many,
        theirs: cost.few,
        against: `the same with 1k events behind it; here ${size}`,
        bound: ['at most', 1.2],
      }),
    );
  }
}

const searchFor = (words: string, has: string): Asked => [`/search?q=${encodeURIComponent(words)}`, has];
const EVERY_PROPOSAL = searchFor('the decision to keep', '<b>Keep</b>');

/** Every proposal contains "keep", and every lot "collected" and "yard". */
const SEARCHES: Readonly<Record<string, (site: Site) => readonly [Reader, Asked]>> = {
  'every-proposal': ({ reader }) => [reader, EVERY_PROPOSAL],
  'every-lot': ({ reader }) => [reader, searchFor('collected yard', '<b>collected</b>')],
  'who-holds': ({ reader }) => [reader, searchFor('who holds material 7', 'Held by Somebody')],
  'lot-number': ({ reader }) => [reader, searchFor(lotOf(0).slice(0, 8), `/lots/${lotOf(0)}`)],
  nothing: ({ reader }) => [reader, searchFor('zeppelin', 'Nothing was found')],
  past: ({ reader, events }) => [reader, [`/search?q=collected&asOf=${events / 2}`, '<b>collected</b>']],
  'outsider-lots': ({ outsider }) => [outsider, searchFor('collected', `/lots/${outsidersLot(0)}`)],
  'outsider-proposals': ({ outsider }) => [outsider, EVERY_PROPOSAL],
};

async function compareSearches(few: Site, many: Site, { rounds, enough, size, emit }: Run): Promise<void> {
  const figures: Figure[] = [];
  for (const [name, searchOn] of Object.entries(SEARCHES)) {
    const costOn = (site: Site) => () => {
      const [reader, asked] = searchOn(site);
      return reader.costOf([asked], 'text/html', enough);
    };
    const contenders = { ours: costOn(many), theirs: costOn(few) };
    await interleaved(1, contenders);
    const cost = await interleaved(rounds, contenders);
    const against = `the same with 10k events behind it; here ${size}`;
    figures.push(
      compared({ name: `pages/search-${name}-growth`, unit: 'ms CPU', ...cost, against, bound: ['at most', 1.5] }),
    );
  }
  for (const figure of figures) emit(figure);
  emit(worstOf('pages/search-growth', figures), 'The search that grows most, against a short log');
}

/** The log is shorter here, because the baseline has to build views of its own. */
async function onSlowPhone({ quick, baseline, keep }: BenchOptions, emit: Emit): Promise<void> {
  const events = 100_000;
  const data = await prepareStore('village', events, keep);
  const older = baseline === undefined ? undefined : await started(copyOf(data), events, baseline);
  const ours = await started(data, events);
  const titles = [
    ['today', 'Today'],
    ['proposal', 'A proposal'],
    ['lots', 'Materials'],
  ] as const;
  const trials = titles.map(([name, title]): PhoneTrial => {
    const { page } = PAGES[name];
    return {
      name: `pages/${name}-readable-on-slow-phone`,
      title,
      ours: [ours, page],
      baseline: older && [older, page],
    };
  });
  await measureOnSlowPhone(trials, quick ? 3 : 9, emit);
  await Promise.all([ours.service.stop(), older?.service.stop()]);
}

async function measureCpu({ quick, parts, keep }: BenchOptions, emit: Emit): Promise<void> {
  const run = quick ? { rounds: 3, enough: 0.2, size: '100k', emit } : { rounds: 7, enough: 0.5, size: '1M', emit };
  const events = quick ? 100_000 : 1_000_000;
  const many = await started(await prepareStore('village', events, keep), events);
  for (const [name, fewer, compare] of [
    ['cost', 1_000, compareCosts],
    ['search', 10_000, compareSearches],
  ] as const) {
    if (!parts.includes(name)) continue;
    const few = await started(await prepareStore('village', fewer), fewer);
    await compare(few, many, run);
    await few.service.stop();
  }
  await many.service.stop();
}

export const bench: Bench = {
  name: 'pages',
  parts: ['cost', 'search', 'phone'],
  async run(options, emit) {
    if (options.parts.some((part) => part !== 'phone')) await measureCpu(options, emit);
    if (options.parts.includes('phone')) await onSlowPhone(options, emit);
  },
};
