// A live page with 5,000 viewers behind one address, under the usual rate limit: how stale it gets, and what votes lose.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { instantOf } from '#kernel';
import { type Bench, compared, interleaved, median, sized, stated } from './harness.ts';
import { cpuSecondsOf, filledStore, load, startProduct, Voters } from './product.ts';
import { PAUSE, Viewers } from './viewers.ts';
import { Line } from './wire.ts';

const VIEWERS = sized(5_000, 100);
const MEMBERS = 2_000;
const OPEN = 60;
/** Far more often than anybody writes, so that every stale answer is noticed. In ms. */
const BETWEEN_LINES = 500;
const LINES_BEFORE = 30;
const publicity = { totals: true, names: true, pictures: true };

/** A steward opens a live page with figures, and fills it. */
async function chronicler(port: number, token: string) {
  const line = await Line.to(port);
  const post = (path: string, body: object) =>
    line.expect(200, ['POST', path, { authorization: `Bearer ${token}`, 'idempotency-key': randomUUID() }, body]);
  const startsAt = instantOf(Date.now());
  const endsAt = instantOf(Date.now() + 3_600_000);
  const { body } = await post('/gatherings', { title: 'Carnival', where: 'The hall', startsAt, endsAt });
  const page = (body as { readonly id: string }).id;
  await post('/live', { occasion: 'gathering', page, sentence: 'The carnival goes on.', delayMinutes: 0 });
  const path = `/live/${page}`;
  const viewers = await Viewers.of(port, path, VIEWERS);
  const write = async (): Promise<void> => {
    const text = `Line ${viewers.postedAt.length}. The gate is blocked, and our guests find other ways in.`;
    viewers.postedAt.push((await post(`${path}/lines`, { text })).at);
  };
  for (let n = 0; n < LINES_BEFORE; n += 1) await write();
  const ending = new AbortController();
  const writing = (async () => {
    for (; !ending.signal.aborted; await sleep(BETWEEN_LINES)) await write();
    line.close();
  })();
  return { viewers, stop: () => (ending.abort(), writing) };
}

export const bench: Bench = {
  name: 'live',
  async run({ quick }, emit) {
    const [rounds, votes] = quick ? [2, 2_000] : [9, 6_000];
    const data = await filledStore({ members: MEMBERS, open: OPEN, events: quick ? 0 : 20_000, rules: { publicity } });
    const voters = await Voters.of(data, MEMBERS);
    const service = await startProduct(data, { isRateLimited: true });
    const { viewers, stop } = await chronicler(service.port, voters.token(0));
    const vote = async (): Promise<number> => {
      const { requests, seconds } = await load(service.port, voters.next(votes), 200);
      return requests / seconds;
    };
    // Not counted: compilers warm up, and tokens are verified once.
    await viewers.during(vote);

    const before = cpuSecondsOf(service.pid);
    await viewers.during(() => sleep(PAUSE));
    const share = (cpuSecondsOf(service.pid) - before) / (PAUSE / 1000);
    const rates = await interleaved(rounds, { ours: () => viewers.during(vote), theirs: vote });
    await stop();
    viewers.close();
    await service.stop();

    const { staleness, failures } = viewers;
    const answers = staleness.length;
    const stalest = staleness.reduce((most, one) => Math.max(most, one), 0);
    const against = 'the same without viewers';
    emit(
      compared({ name: 'live/votes', unit: 'requests/s', ...rates, against, bound: ['at least', 0.8] }),
      'Votes with 5,000 viewers, against none',
    );
    emit(stated('live/stale-max', 's', stalest / 1000, answers, ['at most', 10]), 'The stalest answer to a viewer');
    emit(stated('live/stale-p50', 's', median(staleness) / 1000, answers));
    emit(stated('live/failures', 'requests', failures, answers + failures, ['at most', 0]));
    emit(stated('live/cpu', 'cores', share, 1));
  },
};
