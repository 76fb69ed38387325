// Counting votes: every ballot counted once more from the log, as the service answers a recount, against one pass over the same ballots that reads,
// parses and counts them, and against the same with the database's driver alone; how long the service's own loop stands still meanwhile; and
// what memory it takes. And how many sealed ballots are opened in a second, where two of three trustees do it.
import { DatabaseSync } from 'node:sqlite';
import { logFileIn, openLogReader, openSqliteLog } from '#event-log';
import { FOUNDING_RULES } from '#community';
import { recountInquiry, type Recount } from '#governance/counting/recount.ts';
import type { Certificate } from '#governance/proposal-state/certificate.ts';
import type { Measure } from '#governance/proposal-state/measure.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalStream } from '#governance/proposal-state/proposal.ts';
import { ballotStream } from '#governance/voting/ballot.events.ts';
import { newPrivateKey, openSealedBallot, publicKeyOf, sealBallot, type Sealing } from '#governance/voting/sealing.ts';
import { derivedId, systemClock, type Event } from '#kernel';
import { catalogue } from '#registry.ts';
import { Inquiries } from '#runtime';
import { type Bench, compared, type Emit, interleaved, quantile, sized, stated } from './harness.ts';
import { memberOf } from './history.ts';
import { newDirectory } from './product.ts';

const PROPOSAL = derivedId(memberOf(0), 'counted');
const FAR = '2999-01-01T00:00:00.000Z';
/** Appends in flight while the log is filled. */
const FILLING = 4_096;
/** How often the loop is looked at, ms. */
const GLANCE = 2;
const MEGABYTE = 1024 * 1024;

const rule = FOUNDING_RULES.decision.ordinary;

/** A vote to count. */
interface Vote {
  readonly name: string;
  readonly headline: string;
  readonly ballots: number;
  readonly measure: Measure;
  readonly choiceOf: (n: number) => string;
  /** What a certificate says of the ballots: nothing that is counted here is taken from it. */
  readonly certified: object;
  /** A figure that both ways of counting come to, from the choices and from the recount. */
  readonly figureOf: (choice: string) => number;
  readonly figureIn: (recounted: Recount['recounted']) => number;
}

const yesOrNo = (ballots: number): Vote => ({
  name: 'tally/recount',
  headline: 'A recount, against one plain pass',
  ballots,
  measure: { kind: 'resolution' },
  choiceOf: (n) => (n % 3 === 0 ? 'no' : 'yes'),
  certified: { yes: 0, no: 0, abstain: 0 },
  figureOf: (choice) => (choice === 'yes' ? 1 : 0),
  figureIn: (recounted) => ('yes' in recounted ? recounted.yes : Number.NaN),
});

const OPTIONS = Array.from({ length: 50 }, (_, n) => `option-${n}`);

/** Every voter ranks all options, no two alike. */
const rankings = (ballots: number): Vote => {
  const election = {
    options: [...OPTIONS, 'status-quo'],
    eligible: [],
    method: 'ranked',
    pairwise: [],
    paths: [],
    order: [],
  };
  return {
    name: 'tally/rankings',
    headline: 'A recount of rankings, against one plain pass',
    ballots,
    measure: {
      kind: 'choose-one',
      method: 'ranked',
      tie: 'status-quo',
      options: OPTIONS.map((option) => ({ option, title: option, prose: option, measure: { kind: 'resolution' } })),
    },
    choiceOf: (n) => shuffled(OPTIONS, n + 1).join('>'),
    certified: { ballots: 0, abstain: 0, election },
    figureOf: (choice) => (choice.split('>').indexOf('option-0') < choice.split('>').indexOf('option-1') ? 1 : 0),
    figureIn: (recounted) =>
      'election' in recounted && recounted.election.method === 'ranked'
        ? (recounted.election.pairwise[0]?.[1] ?? Number.NaN)
        : Number.NaN,
  };
};

/** The same order for the same seed, in every run (S. K. Park and K. W. Miller’s generator, 1988). */
function shuffled(of: readonly string[], seed: number): string[] {
  const order = [...of];
  let state = seed;
  for (let i = order.length - 1; i > 0; i -= 1) {
    state = (state * 48_271) % 2_147_483_647;
    const j = state % (i + 1);
    [order[i], order[j]] = [order[j] as string, order[i] as string];
  }
  return order;
}

const before = (measure: Measure): readonly ProposalEvent[] => [
  {
    type: 'ProposalDrafted',
    data: {
      proposal: PROPOSAL,
      proposer: memberOf(1),
      title: 'Keep it',
      prose: 'All of it.',
      writtenAgainst: 1,
      measure,
    },
  },
  { type: 'ProposalSubmitted', data: { proposal: PROPOSAL } },
  { type: 'ProposalAdmitted', data: { proposal: PROPOSAL, by: memberOf(0) } },
  {
    type: 'ProposalFrozen',
    data: {
      proposal: PROPOSAL,
      textHash: '0'.repeat(64),
      charterRevision: 1,
      decisionClass: 'ordinary',
      rule,
      membershipBeforeFreeze: {},
      opensAt: '2020-01-01T00:00:00.000Z',
      closesAt: FAR,
    },
  },
  { type: 'RollSealed', data: { proposal: PROPOSAL, size: 1, root: '0'.repeat(64), opensAt: FAR } },
  { type: 'VotingOpened', data: { proposal: PROPOSAL, closesAt: FAR } },
];

/** A log with one certified vote. Gives its file. */
async function voted({ ballots, measure, choiceOf, certified }: Vote): Promise<string> {
  const data = newDirectory();
  const log = await openSqliteLog({ directory: data, namespace: 'bench', clock: systemClock });
  let commands = 0;
  const put = (stream: string, expected: number | 'none', events: readonly Event[]) =>
    log.append({
      stream,
      expected,
      events: events.map((event) => catalogue.encode(event)),
      guards: [],
      commandId: derivedId(PROPOSAL, String((commands += 1))),
      attempt: 0,
      metadata: { actor: memberOf(0) },
    });
  const stream = proposalStream(PROPOSAL);
  const opened = before(measure);
  await put(stream, 'none', opened);
  let next = 0;
  const worker = async (): Promise<void> => {
    for (let n = next++; n < ballots; n = next++) {
      const voter = memberOf(n);
      await put(ballotStream(PROPOSAL, voter), 'none', [
        { type: 'BallotCast', data: { proposal: PROPOSAL, round: 1, voter, choice: choiceOf(n) } },
      ]);
    }
  };
  await Promise.all(Array.from({ length: FILLING }, worker));
  const { lastPosition: pollsClosedAt } = await put(stream, opened.length - 1, [
    { type: 'PollsClosed', data: { proposal: PROPOSAL } },
  ]);
  const certificate = {
    ...certified,
    roll: ballots,
    rollRoot: '0'.repeat(64),
    rule,
    frozenAt: 1,
    pollsClosedAt,
    stampedLater: [],
    outcome: 'passed',
  } as unknown as Certificate;
  await put(stream, opened.length, [
    { type: 'VotingClosed', data: { proposal: PROPOSAL, pollsClosedAt } },
    { type: 'ProposalCertified', data: { proposal: PROPOSAL, ...certificate } },
  ]);
  await log.shutdown();
  return logFileIn(data);
}

/** The floor: one pass that reads, parses and adds up one figure. */
function countedPlainly(file: string, figureOf: Vote['figureOf']): number {
  const reader = openLogReader(file);
  let figure = 0;
  for (let page = reader.readAll(0); page.length > 0; page = reader.readAll(page.at(-1)?.position ?? 0)) {
    for (const { data } of page) figure += figureOf((data as { choice?: string }).choice ?? '');
  }
  reader.close();
  return figure;
}

/** The least that it can take: the ballots' data alone, in the same pages, with nothing between the file and the count. */
function countedBarely(file: string, figureOf: Vote['figureOf']): number {
  const db = new DatabaseSync(file, { readOnly: true });
  const page = db.prepare(
    'SELECT position, data FROM event WHERE position > ? AND +type = (SELECT id FROM type WHERE name = ?) ORDER BY position LIMIT 4096',
  );
  page.setReturnArrays(true);
  const { wire } = catalogue.describe('BallotCast');
  const after = (position: number) => page.all(position, wire) as unknown as [position: number, data: string][];
  let figure = 0;
  for (let rows = after(0); rows.length > 0; rows = after(rows.at(-1)?.[0] as number)) {
    for (const [, data] of rows) figure += figureOf((JSON.parse(data) as { choice: string }).choice);
  }
  db.close();
  return figure;
}

async function measure(
  vote: Vote,
  rounds: number,
  bound: readonly ['at least', number] | undefined,
  emit: Emit,
): Promise<void> {
  const file = await voted(vote);
  const inquiries = new Inquiries({
    logFile: file,
    registryUrl: new URL('../../src/registry.ts', import.meta.url).href,
  });
  const reader = openLogReader(file);
  const asOf = reader.head().position;
  reader.close();
  const expected = Array.from({ length: vote.ballots }, (_, n) => vote.figureOf(vote.choiceOf(n))).reduce(
    (sum, one) => sum + one,
    0,
  );
  const stalls: number[] = [];
  const memory: number[] = [];
  const seconds: number[] = [];
  const rateOf = async (count: () => Promise<number> | number): Promise<number> => {
    const began = performance.now();
    const found = await count();
    if (found !== expected) throw new Error(`counted ${found} where there are ${expected}`);
    return vote.ballots / ((performance.now() - began) / 1000);
  };
  let round = 0;
  const ours = async (): Promise<number> => {
    const began = performance.now();
    const idle = process.memoryUsage.rss();
    let last = began;
    let worst = 0;
    let most = idle;
    const watch = setInterval(() => {
      const now = performance.now();
      worst = Math.max(worst, now - last - GLANCE);
      most = Math.max(most, process.memoryUsage.rss());
      last = now;
    }, GLANCE);
    const { recounted } = await inquiries.answer(
      recountInquiry,
      { proposal: PROPOSAL, under: {} },
      { by: `round ${(round += 1)}`, asOf },
    );
    clearInterval(watch);
    stalls.push(worst);
    memory.push((most - idle) / MEGABYTE);
    seconds.push((performance.now() - began) / 1000);
    return vote.figureIn(recounted);
  };
  const rates = await interleaved(rounds, {
    ours: () => rateOf(ours),
    plain: () => rateOf(() => countedPlainly(file, vote.figureOf)),
    bare: () => rateOf(() => countedBarely(file, vote.figureOf)),
  });
  await inquiries.close();
  const figure = { unit: 'ballots/s', ours: rates.ours };
  emit(
    compared({
      ...figure,
      name: vote.name,
      theirs: rates.plain,
      against: 'one pass that reads, parses and counts',
      ...(bound ? { bound } : {}),
    }),
    vote.headline,
  );
  emit(
    compared({ ...figure, name: `${vote.name}/bare`, theirs: rates.bare, against: 'the same with the driver alone' }),
  );
  emit(stated(`${vote.name}/time`, 's', quantile(seconds, 0.5), rounds));
  emit(stated(`${vote.name}/loop-stall`, 'ms', quantile(stalls, 0.5), rounds));
  emit(stated(`${vote.name}/memory`, 'MiB', Math.max(...memory), rounds));
}

/** Sealed ballots that are opened one by one, as the service does after the close. */
const SEALED = 500;

async function opened(rounds: number, emit: Emit): Promise<void> {
  const keys = new Map([0, 1, 2].map((place) => [place, newPrivateKey()]));
  const sealing: Sealing = {
    length: 7,
    threshold: 2,
    trustees: [...keys.values()].map((key) => ({ trustee: '', key: publicKeyOf(key) })),
  };
  const whose = (n: number) => ({ vote: PROPOSAL, voter: memberOf(n) });
  const ballots = await Promise.all(Array.from({ length: SEALED }, (_, n) => sealBallot(sealing, whose(n), 'yes')));
  const rates: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    const began = performance.now();
    for (const [n, text] of ballots.entries())
      if ((await openSealedBallot(sealing, whose(n), text, keys))?.choice !== 'yes')
        throw new Error('a ballot says something else');
    rates.push(SEALED / ((performance.now() - began) / 1000));
  }
  emit(stated('tally/open-sealed', 'ballots/s', quantile(rates, 0.5), rounds), 'Opening sealed ballots');
}

export const bench: Bench = {
  name: 'tally',
  async run({ quick }, emit) {
    const rounds = quick ? 3 : 5;
    await measure(yesOrNo(sized(quick ? 100_000 : 1_000_000, 2_000)), rounds, ['at least', 0.5], emit);
    await measure(rankings(sized(quick ? 10_000 : 100_000, 500)), rounds, undefined, emit);
    await opened(rounds, emit);
  },
};
