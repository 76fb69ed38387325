// The service is down for a night during a vote. The vote is extended, and the log says why.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { after, SimulatedClock, instantOf } from '#kernel';
import { journey } from '../support/journey.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import { Person, told } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';
import { Browser, browserOf } from '../support/plain-browser.ts';

journey();

let files: TemporaryDirectory;
let town: TestTown;
let later: ServiceHere;
let proposal: string;
let [away, back, closing]: string[] = [];

const shown = async () => {
  const anybody = new Person(later.url);
  return (
    await anybody.reads(
      `/proposals/${proposal}`,
      (await anybody.reads('/health/ready')).body.checks.log.position as number,
    )
  ).body;
};
const pageOf = async (id: string) =>
  (await new Browser(later.url).open(`/proposals/${id}?waitFor=${later.service.stores.log.head().position}`)).text;
const again = ({ token = '' }: Person): Person => new Person(later.url, { token });
const votes = (who: Person, choice: string, on = `/proposals/${proposal}`) => who.puts(`${on}/ballot`, { choice });

beforeAll(async () => {
  files = temporaryDirectory();
  town = await openTown({ data: files.path, rules: { outage: { hours: 1 }, voting: { days: 2 } } });
});
afterAll(async () => {
  await later?.close();
  files.remove();
});

describe('given a two-day vote, under a charter that counts outages of more than an hour', () => {
  test('when the service is down for nine hours, then the vote is open for nine hours more, as soon as it is back', async () => {
    proposal = await town.proposal('night-bell', []);
    await town.passes({ days: 3 });
    closing = town.in({ days: 2 });
    expect(told(await votes(town.oren, 'yes'))).toBe('200 BallotCast');
    await town.passes({ hours: 20 });
    [away, back] = [town.in({}), town.in({ hours: 9 })];
    await town.service.close();
    later = await startTestService({ data: files.path, clock: new SimulatedClock(back) });
    const closesAt = after(closing, { hours: 9 });
    expect(await shown()).toMatchObject({ state: 'voting', closesAt, outage: { hours: 1 }, extended: 'Outage' });
    const { text: calendar } = await again(town.zara).reads(
      '/my-page/calendar',
      later.service.stores.log.head().position,
    );
    expect(calendar).toContain(closesAt.replaceAll(/[-:]|\.000/g, ''));
    expect(told(await votes(again(town.zara), 'yes'))).toBe('200 BallotCast');
  });

  test('when its first closing time comes, then it goes on, and the log says when nobody could vote', async () => {
    await later.passTime(closing as string);
    const {
      body: { closesAt, ...page },
    } = { body: await shown() };
    expect(page).toMatchObject({ state: 'voting', extended: 'Outage', certificate: null });
    expect(Date.parse(closesAt) - Date.parse(closing as string)).toBe(9 * 3_600_000);
    const { text } = await new Person(later.url).reads('/events?types=governance.voting-extended.v1');
    expect(JSON.parse(text.trim()).data).toMatchObject({
      proposal,
      reason: 'Outage',
      missed: [{ from: away, to: back }],
    });
    expect(await pageOf(proposal)).toMatch(
      /Nobody could vote from about .+ to .+, because the service was down\. The vote was extended to make up for that\./,
    );
    expect(told(await votes(again(town.iva), 'no'))).toBe('200 BallotCast');
    await later.passTime(closesAt);
    expect(await shown()).toMatchObject({ state: 'enacted', certificate: { yes: 2, no: 1, extended: 'Outage' } });
  });

  /** Nobody votes. The service is down from each first hour of the vote to the second. */
  async function holdVoteWithOutages(name: string, ...outages: (readonly [number, number])[]): Promise<string> {
    const id = await town.at(later.url).proposal(name, []);
    const called = instantOf(later.service.stores.clock.now());
    const atHour = (hours: number) => after(called, { days: 3, hours });
    for (const [from, to] of outages) {
      await later.passTime(atHour(from));
      await later.close();
      later = await startTestService({ data: files.path, clock: new SimulatedClock(atHour(to)) });
    }
    await later.passTime(atHour(96));
    return pageOf(id);
  }

  test('when a second outage takes the extension away, then that is made up too', async () => {
    const page = await holdVoteWithOutages('dawn-bell', [10, 20], [49, 57]);
    expect(page.match(/Nobody could vote from about/g)).toHaveLength(2);
    expect(page).not.toContain('cut the vote short');
    expect(page).toContain('Too few people voted.');
  });

  test('when the service is down again and again, then the page sums that up', async () => {
    const page = await holdVoteWithOutages('evening-bell', [1, 5], [6, 10], [11, 15]);
    expect(page).toContain('The service was down 3 times during the vote, most recently from about');
    expect(page.match(/The vote was extended, because the service/g)).toHaveLength(1);
  });

  test('when a short outage covers the deadline, then the vote is extended, and otherwise its result speaks of none', async () => {
    expect(await holdVoteWithOutages('noon-bell', [47.5, 48.25])).toContain(
      'The vote was extended, because the service',
    );
    expect(await holdVoteWithOutages('dusk-bell', [10, 10.25])).not.toContain('was down');
  });

  test('when no vote is open, then no heartbeats are written to the log', async () => {
    const head = async () => (await new Person(later.url).reads('/health/ready')).body.checks.log.position as number;
    await later.passTime('2147-04-15T00:00:00.000Z');
    const before = await head();
    await later.passTime('2147-05-01T00:00:00.000Z');
    expect(await head()).toBe(before);
  });
});

test('given a vote in the room, when the power fails and is back before the close, then one ballot decides nothing', async () => {
  const place = temporaryDirectory();
  const first = await openTown({ data: place.path, rules: { roomVotes: true } });
  const draft = { title: 'Sell the van', prose: 'To the best bidder.', measure: { kind: 'resolution' } };
  const id = await first.makes(first.oren, 'POST /proposals', draft);
  await first.does(first.oren, `POST /proposals/${id}/submission`);
  await first.does(first.zara, `POST /proposals/${id}/admission`);
  const meeting = { title: 'Spring', place: 'Hall', beginsAt: first.in({ days: 4 }), proposals: [id] };
  const session = await first.makes(first.zara, 'POST /sessions', meeting);
  await first.passes({ days: 4 });
  await first.does(first.zara, `POST /sessions/${session}/opening`);
  for (const one of first.founders) await first.does(one, `PUT /sessions/${session}/presence`);
  const start = [`POST /proposals/${id}/room-vote`, { session, textRevision: 1, minutes: 15 }] as const;
  await first.does(first.zara, ...start);
  await first.passes({});
  await first.does(first.oren, `PUT /proposals/${id}/ballot`, { choice: 'yes' });
  const returns = first.in({ minutes: 13 });
  await first.close();

  const there = await startTestService({ data: place.path, clock: new SimulatedClock(returns) });
  const { zara, founders, does } = first.at(there.url);
  const head = () => there.service.stores.log.head().position;
  const row = async () => (await does(zara, `GET /proposals/${id}?waitFor=${head()}`)).body;
  expect(await row()).toMatchObject({ state: 'deliberation', certificate: null });
  const phone = await browserOf(there, zara.id);
  for (const path of [`/sessions/${session}`, `/sessions/${session}/screen`, `/proposals/${id}`])
    expect((await phone.open(`${path}?waitFor=${head()}`)).text).toContain(
      'The service was down during this vote, so no ballot was counted.',
    );

  await does(zara, ...start);
  await there.passTime(returns);
  for (const one of founders.slice(1)) await does(one, `PUT /proposals/${id}/ballot`, { choice: 'no' });
  await there.passTime(after(returns, { minutes: 15 }));
  expect(await row()).toMatchObject({ state: 'failed', certificate: { yes: 0, no: 2 } });
  await there.close();
  place.remove();
});

test('given a vote on paper, when the service is down for the whole canvass, then the papers are counted once it is back', async () => {
  const place = temporaryDirectory();
  const town = await openTown({ data: place.path, rules: { canvass: { days: 2 } } });
  const asta = await town.member('Asta');
  const bela = await town.member('Bela');
  const mara = await town.member('Mara');
  const proposal = await town.proposal('ferry', []);
  const on = `/proposals/${proposal}`;
  await town.passes({ days: 3 });
  await town.opensHall(proposal, asta, bela);
  for (const officer of [asta, bela]) await officer.puts(`${on}/stations/hall/voters/${mara.id}`, {});
  await votes(town.zara, 'no', on);
  await votes(town.oren, 'yes', on);
  await town.passes({ days: 7 });
  const returns = town.in({ days: 5 });
  await town.service.close();

  const there = await startTestService({ data: place.path, clock: new SimulatedClock(returns) });
  const at = ({ token = '' }: Person): Person => new Person(there.url, { token });
  const page = async () =>
    (await at(asta).reads(on, (await at(asta).reads('/health/ready')).body.checks.log.position as number)).body;
  expect(await page()).toMatchObject({
    state: 'canvass',
    canvassUntil: after(returns, { days: 2 }),
    certificate: null,
  });
  const scan = (await at(asta).brings('a paper', 'text/plain')).body.hash as string;
  for (const officer of [asta, bela])
    await at(officer).puts(`${on}/stations/hall/batches/b1`, { papers: [{ choice: 'yes', papers: 1 }], scan });
  expect(told(await at(asta).posts(`${on}/canvass/closure`))).toBe('200 CanvassClosed');
  await there.passTime(after(returns, { seconds: 1 }));
  expect(await page()).toMatchObject({
    state: 'enacted',
    certificate: { yes: 2, no: 1, paper: { marked: 1, papers: 1 } },
  });
  await there.close();
  place.remove();
});
