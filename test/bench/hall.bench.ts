// A full hall votes on a motion from the floor. Every member has a phone on the meeting's page or on Today, and votes
// within 20 seconds of a two-minute vote. All share one address, under the usual rate limit, and a projector is on.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { SESSIONS_STREAM, type SessionEvent } from '#governance/sessions/session.events.ts';
import { instantOf } from '#kernel';
import { type Bench, compared, type Emit, interleaved, quantile, sized, SMALLEST, stated } from './harness.ts';
import { idOf, memberOf, seeded, type Chapter } from './history.ts';
import { fillerOf, ROOT, startProduct, Voters } from './product.ts';
import { Reader } from './reader.ts';
import { ScriptedPhone } from './scripted-phone.ts';

const DAY = 86_400_000;
const SESSION = idOf('session', 0);
const MEETING = `/sessions/${SESSION}`;
/** The founders, who come first. */
const STEWARDS = 3;
const VOTING_MS = 20_000;
/** Nobody taps sooner than this after seeing the ballot. */
const READING_MS = 1_000;
/** The time from the motion to its vote. It is so short that phones are still fetching the new agenda, or pausing. */
const DEBATE_MS = 3_000;
/** A phone that has not got something by the end of the vote counts with this time. */
const GIVE_UP_MS = 150_000;
const ARRIVING_AT_ONCE = 8;

function callMeeting(): Chapter {
  const [by, now] = [memberOf(0), Date.now()];
  const times = { beginsAt: instantOf(now), endsAt: instantOf(now + DAY / 2) };
  const agenda = ['Welcome', 'The accounts', 'The roof'].map((words) => ({ words, id: randomUUID() }));
  const data = { session: SESSION, kind: 'ordinary', by, title: 'Assembly', place: 'Hall', ...times, agenda } as const;
  const events: SessionEvent[] = [{ type: 'SessionConvened', data }];
  return { stream: SESSIONS_STREAM, before: 0, actor: by, events, at: now - 4 * DAY };
}

async function openHall(members: number, runsScripts: boolean, root = ROOT) {
  const size = { members, open: 0, events: 0, rules: { roomVotes: true }, foundedAt: Date.now() - 5 * DAY } as const;
  const data = await (await fillerOf(root))(size, [callMeeting()]);
  const voters = await Voters.of(data, members);
  const service = await startProduct(data, { isRateLimited: true, root });
  const signIn = async (n: number) =>
    new ScriptedPhone(service.port, (await Reader.signIn(service, voters, n)).cookie, runsScripts);
  const chair = await signIn(0);
  await chair.open(MEETING);
  await chair.submit(`${MEETING}/opening`);
  const projector = await signIn(0);
  await projector.open(`${MEETING}/screen`);
  const phones = [chair];
  let next = 1;
  async function letIn(): Promise<void> {
    for (let n = next++; n < members; n = next++) {
      const phone = (phones[n] = await signIn(n));
      await phone.open(MEETING);
      await phone.submit(`${MEETING}/presence`);
      if (n % 2 === 0) await phone.open('/');
    }
  }
  await Promise.all(Array.from({ length: ARRIVING_AT_ONCE }, letIn));
  async function close(): Promise<void> {
    for (const phone of [...phones, projector]) phone.close();
    await service.stop();
  }
  return { phones, chair, projector, close };
}

const countRefreshes = (phones: readonly ScriptedPhone[]): number =>
  phones.slice(STEWARDS).reduce((sum, { refreshes }) => sum + refreshes, 0);

const orGiveUp = (time: Promise<number>): Promise<number> =>
  Promise.race([time, sleep(GIVE_UP_MS, undefined, { ref: false }).then(() => performance.now())]);

/** Without scripts, the phones are handed the ballot before the clock starts. That is the floor. */
async function holdVote(members: number, runsScripts: boolean, root?: string) {
  const { phones, chair, projector, close } = await openHall(members, runsScripts, root);
  const forCheckIns = countRefreshes(phones);
  const mover = phones[1] as ScriptedPhone;
  await mover.submit(`${MEETING}/motions`, { text: 'We spend 50 euros on a second scale for the gate.' });
  const at = /href="(\/proposals\/[\da-f-]{36})"/.exec(mover.html)?.[1] ?? '';
  await sleep(DEBATE_MS);
  await chair.open(`${at}/room-vote`);
  const opened = performance.now();
  await chair.submit(`${at}/room-vote`, { minutes: '2' });
  const opening = (performance.now() - opened) / 1_000;
  if (!runsScripts) for (const phone of phones) await phone.open(MEETING);
  const began = runsScripts ? opened : performance.now();
  const before = countRefreshes(phones);
  const random = seeded(members);
  const votes = await Promise.all(
    phones.map(async (phone) => {
      const plannedAt = began + random() * sized(VOTING_MS, 1_000);
      const arrivedAt = await orGiveUp(phone.shows(`action="${at}/ballot"`));
      await sleep(Math.max(plannedAt - performance.now(), READING_MS));
      const tappedAt = performance.now();
      const next = phone.submit(`${at}/ballot`, { choice: 'yes' }).then(
        () => performance.now(),
        () => tappedAt + GIVE_UP_MS,
      );
      return { arrival: (arrivedAt - opened) / 1_000, wait: ((await orGiveUp(next)) - tappedAt) / 1_000 };
    }),
  );
  const pagesEach = (countRefreshes(phones) - before) / (members - STEWARDS);
  // The result takes two minutes, whereas the chair sees the turnout at once.
  const waitsForResult = runsScripts && root === undefined && !process.env[SMALLEST];
  await (waitsForResult ? orGiveUp(projector.shows('Carried')) : chair.open(MEETING));
  const found = waitsForResult
    ? /Yes<\/dt><dd>([\d,]+)/.exec(projector.html)
    : /([\d,]+) members have/.exec(chair.html);
  const counted = Number(found?.[1]?.replace(',', '') ?? 0);
  await close();
  const waits = votes.map(({ wait }) => wait);
  const slowestArrival = Math.max(...votes.map(({ arrival }) => arrival));
  return { counted, opening, forCheckIns, pagesEach, waits, slowestArrival };
}

async function measure(members: number, emit: Emit): Promise<void> {
  const isTarget = members <= 500;
  const floor = isTarget && (await holdVote(members, false));
  const { counted, opening, forCheckIns, pagesEach, waits, slowestArrival } = await holdVote(members, true);
  const name = `hall/${members}`;
  const most = (limit: number) => (isTarget ? (['at most', limit] as const) : undefined);
  const p99 = quantile(waits, 0.99);
  emit(stated(`${name}/counted`, 'ballots', counted, 1, ['at least', members]), `${members} phones: counted`);
  emit(stated(`${name}/opening`, 's', opening, 1), '  Opening the vote takes');
  emit(stated(`${name}/arrival`, 's', slowestArrival, members, most(10)), '  The last phone has the ballot after');
  emit(stated(`${name}/next-page-p99`, 's', p99, members, most(2)), '  99 of 100 see their next page within');
  // In a larger hall the ballots reach the phones so late that they are cast at another pace than the floor's.
  if (floor) {
    const against = { ours: [p99], theirs: [quantile(floor.waits, 0.99)], against: 'phones that never refresh' };
    emit(compared({ name: `${name}/floor`, unit: 's', ...against }), '  The same, against phones that never refresh');
  }
  emit(stated(`${name}/next-page-p50`, 's', quantile(waits, 0.5), members));
  emit(stated(`${name}/pages`, 'pages', pagesEach, members), '  Refreshes of a member’s phone during the vote');
  emit(stated(`${name}/check-ins`, 'pages', forCheckIns, members, ['at most', 0]), '  Refreshes for all check-ins');
}

async function compareWithBaseline(members: number, baseline: string, emit: Emit): Promise<void> {
  const held: Record<'ours' | 'theirs', Awaited<ReturnType<typeof holdVote>>[]> = { ours: [], theirs: [] };
  const hold = (who: keyof typeof held, root: string) => async () =>
    held[who].push(await holdVote(members, true, root));
  await interleaved(members <= 500 ? 3 : 2, { ours: hold('ours', ROOT), theirs: hold('theirs', baseline) });
  const compare = (name: string, unit: string, headline: string, of: (vote: (typeof held.ours)[number]) => number) => {
    const rounds = { ours: held.ours.map(of), theirs: held.theirs.map(of), against: 'the baseline build' };
    emit(compared({ name: `hall/${members}/${name}-against-baseline`, unit, ...rounds }), headline);
  };
  compare('counted', 'ballots', `${members} phones: counted, against the baseline`, ({ counted }) => counted);
  compare('opening', 's', '  Opening the vote takes', ({ opening }) => opening);
  compare('arrival', 's', '  The last phone has the ballot after', ({ slowestArrival }) => slowestArrival);
  compare('next-page-p99', 's', '  99 of 100 see their next page within', ({ waits }) => quantile(waits, 0.99));
}

export const bench: Bench = {
  name: 'hall',
  parts: ['500', '2000'],
  async run({ quick, parts, baseline }, emit) {
    for (const members of quick ? [100] : parts.map(Number))
      await (baseline === undefined ? measure(members, emit) : compareWithBaseline(members, baseline, emit));
  },
};
