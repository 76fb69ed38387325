// A small group decides without waiting: by closing a vote early, and by a show of hands.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { told, type Person } from '../../../../support/person.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';

journey();

const SMALL_GROUP = {
  reading: { seconds: 0 },
  voting: { days: 3 },
  contest: { close: { days: 2 } },
  token: { days: 365 },
  earlyClose: true,
  showOfHands: true,
};

let town: TestTown;
let zara: Browser;

beforeAll(async () => {
  town = await openTown({ rules: SMALL_GROUP });
  zara = await browserOf(town.service, town.zara.id);
});
afterAll(() => town.close());

/** Oren proposes it and Zara admits it. Returns its path. */
async function admitted(title: string): Promise<string> {
  const { body } = await town.oren.posts('/proposals', {
    title,
    prose: 'As told.',
    measure: { kind: 'resolution' },
  });
  const at = `/proposals/${body.id}`;
  await town.oren.posts(`${at}/submission`);
  await town.zara.posts(`${at}/admission`);
  return at;
}

/** Reads a path once the service has done what it owes. */
const settled = async (path: string) => (await town.zara.reads(path, await town.passes({ seconds: 1 }))).body;

describe('closing early', () => {
  async function opened(title: string): Promise<string> {
    const at = await admitted(title);
    await town.zara.posts(`${at}/freeze`);
    await settled(at);
    return at;
  }
  const votes = (who: Person, at: string, choice: string) => who.puts(`${at}/ballot`, { choice });

  test('three founders vote 3 to 0, and one button puts the decision in force', async () => {
    const at = await opened('Soup on Fridays');
    for (const who of [town.zara, town.oren]) await votes(who, at, 'yes');
    expect((await zara.open(at)).text).toContain('1 person has not voted yet.');
    expect(told(await town.zara.posts(`${at}/early-close`))).toBe('409 BallotsMissing');

    await votes(town.iva, at, 'yes');
    expect((await zara.open('/')).text).toContain('Everybody has voted on “Soup on Fridays”');
    expect((await zara.open(at)).text).toContain('Close the vote now');
    expect((await new Browser(town.service.url).open(at)).text).not.toContain('Everybody has voted');
    expect((await zara.send(`${at}/early-close`)).location).toBe(at);

    const proposal = await settled(at);
    expect(proposal).toMatchObject({ state: 'enacted', certificate: { yes: 3, no: 0, closedEarly: true } });
    expect(proposal.closesAt < town.in({})).toBe(true);
    expect((await settled(`${at}/recount`)).agrees).toBe(true);
  });

  test('a split vote waits until no ballot has changed for a while, and its result can be disputed', async () => {
    const at = await opened('Bread on Mondays');
    for (const who of [town.zara, town.oren]) await votes(who, at, 'no');
    await votes(town.iva, at, 'yes');
    expect((await zara.open(at)).text).toContain('If no ballot changes, a steward can close the vote from');

    await town.passes({ hours: 7 });
    await votes(town.oren, at, 'yes');
    await town.passes({ hours: 7 });
    expect((await zara.send(`${at}/early-close`)).text).toContain('A ballot was cast or changed too recently.');
    expect((await zara.open('/')).text).not.toContain('Everybody has voted');

    await town.passes({ minutes: 12 });
    expect((await zara.send(`${at}/early-close`)).location).toBe(at);
    expect(await settled(at)).toMatchObject({ state: 'contestable', extended: null, certificate: { yes: 2, no: 1 } });
  });

  test('a withdrawn ballot is missing again', async () => {
    const at = await opened('Tea on Sundays');
    for (const who of [town.zara, town.oren, town.iva]) await votes(who, at, 'yes');
    await town.iva.deletes(`${at}/ballot`);
    expect(told(await town.zara.posts(`${at}/early-close`))).toBe('409 BallotsMissing');
  });
});

/** A teller enters a count, reads what it means, and confirms it. */
async function enters(teller: Browser, path: string, figures: Record<string, string>) {
  const confirmed = /name="confirmed" value="([^"]*)"/.exec((await teller.send(path, figures)).html)?.[1] ?? '';
  return teller.send(path, { ...figures, confirmed });
}

describe('a show of hands', () => {
  let [oren, iva] = [] as unknown as [Browser, Browser];
  let at = '';
  let session = '';
  const idOf = (path: string): string => path.split('/')[2] as string;
  const ticks = (name: string, people: readonly Person[], type = '') =>
    Object.fromEntries(people.map(({ id }) => [`${name}.${id}${type}`, 'true']));
  const founders = () => [town.zara, town.oren, town.iva];
  const count = (yes: number, no: number, present = founders()) => ({
    ...ticks('present', present),
    yes: `${yes}`,
    no: `${no}`,
    abstain: '0',
  });

  async function convened(proposal: string, days: number): Promise<string> {
    const called = await zara.send('/sessions', {
      kind: 'ordinary',
      title: 'Spring meeting',
      place: 'The shed',
      beginsAt: town.in({ days, hours: 1 }).slice(0, 16),
      [`proposals.${idOf(proposal)}:boolean`]: 'true',
      items: 'Soup',
    });
    return called.location as string;
  }
  const calls = (proposal: string, of: string) =>
    zara.send(`${proposal}/show-of-hands`, { session: idOf(of), 'hidden.textRevision:number': '1' });

  beforeAll(async () => {
    [oren, iva] = [await browserOf(town.service, town.oren.id), await browserOf(town.service, town.iva.id)];
    at = await admitted('A footbridge');
  });

  test('needs a session with three days’ notice', async () => {
    expect((await zara.open(at)).html).toContain(`/sessions/new?kind=ordinary&amp;proposal=${idOf(at)}`);
    const soon = await convened(at, 2);
    expect((await zara.open(soon)).text).toContain('It is too late to call a show of hands for this meeting.');
    expect((await calls(at, soon)).text).toContain('The meeting begins too soon to decide this.');
    await zara.send(`${soon}/cancellation`, { reason: 'Too soon.' });
  });

  test('is called from the agenda, where it then stays, and takes no ballots', async () => {
    session = await convened(at, 3);
    expect((await zara.open(session)).text).toContain('Decide it by a show of hands');
    expect((await zara.open(`${at}/show-of-hands`)).text).toContain('Spring meeting');
    expect((await calls(at, session)).location).toBe(at);
    expect((await zara.send(`${session}/agenda`, { items: 'Soup' })).text).toContain('must stay on the agenda');

    await town.passes({ days: 3, hours: 1 });
    expect(told(await town.iva.puts(`${at}/ballot`, { choice: 'yes' }))).toBe('409 VotingNotOpen');
    expect((await iva.open(at)).text).toContain('There is no online vote');
  });

  test('among three founders, has the proposer name the other two as tellers', async () => {
    expect((await zara.open(at)).text).toContain('It needs two tellers to count the hands. Oren can do this.');
    expect((await oren.open('/')).text).toContain('“A footbridge” needs two tellers');
    expect((await oren.open(`${at}/tellers`)).text).toContain('Name these two');
    expect((await oren.send(`${at}/tellers`, ticks('tellers', [town.zara, town.iva]))).location).toBe(at);
    expect((await iva.open(session)).text).toContain('Tellers: Zara and Iva.');
    expect((await new Browser(town.service.url).open(session)).text).not.toContain('Iva');
  });

  test('has a steward tick off who is there, without removing anybody who checked in meanwhile', async () => {
    await zara.send(`${session}/opening`);
    const mara = await town.member('Mara');
    await iva.send(`${session}/presence`);
    expect(
      (await zara.send(`${session}/attendance`, ticks('present', [town.zara, town.oren, mara], ':boolean'))).location,
    ).toBe(session);
    expect((await zara.open(session)).text).toContain('4 people have checked in.');
    // Mara joined after the freeze.
    expect((await iva.open(`${at}/hands`)).text).toMatch(/Iva Oren Zara Hands for/);
    expect((await iva.send(`${at}/hands`, count(3, 1, [...founders(), mara]))).text).toContain('is not on the roll');

    await zara.send(`${session}/attendance`, ticks('before', [mara], ':boolean'));
    expect((await zara.open(`${session}/minutes`)).text).toContain('3 of 3 members were present: Iva, Oren, Zara.');
    expect((await zara.send(`${session}/attendance`, { 'present.nobody:boolean': 'true' })).status).toBe(400);
  });

  test('is mentioned before the session is closed without it', async () => {
    const { text } = await zara.open(`${session}/close`);
    expect(text).toContain('“A footbridge” has not been decided.');
    expect(text).toContain('No outcome has been noted for “Soup”.');
  });

  test('decides once both tellers enter the same count, and can be disputed even if it is unanimous', async () => {
    expect((await iva.open('/')).text).toContain('Count the hands on “A footbridge”');
    expect((await oren.open(`${at}/hands`)).text).toContain('You are not a teller for this proposal.');
    expect((await enters(iva, `${at}/hands`, count(3, 0))).location).toBe(session);
    await enters(zara, `${at}/hands`, count(2, 1));
    expect((await iva.open(session)).text).toContain('The tellers’ figures or lists of people differ.');

    await enters(zara, `${at}/hands`, count(3, 0));
    await zara.send(`${session}/close`);
    const hands = { session: idOf(session), present: 3, tellers: [town.iva.id, town.zara.id] };
    expect(await settled(at)).toMatchObject({ state: 'contestable', certificate: { yes: 3, no: 0, roll: 3, hands } });
    expect(await settled(`${at}/recount`)).toMatchObject({ agrees: true, recounted: { yes: 3, hands } });
    const { text } = await iva.open(at);
    expect(text).toContain('Only the tellers vouch for a show of hands, so even a clear result waits');
    expect(text).not.toContain('was close');

    await town.passes({ days: 2 });
    expect((await oren.open(`${session}/minutes`)).text).toMatch(
      /Decided: .* by a show of hands: 3 yes, 0 no, 0 abstentions; 3 present\..* Tellers: Iva, Zara\..* Enacted/,
    );
  });

  test('cannot be counted again, so judges who uphold a complaint about the count annul it', async () => {
    const proposal = await admitted('A fence');
    const meeting = await convened(proposal, 3);
    await calls(proposal, meeting);
    await town.passes({ days: 3, hours: 1 });
    await oren.send(`${proposal}/tellers`, ticks('tellers', [town.zara, town.iva]));
    await zara.send(`${meeting}/opening`);
    await zara.send(`${meeting}/attendance`, ticks('present', founders(), ':boolean'));
    for (const teller of [zara, iva]) await enters(teller, `${proposal}/hands`, count(2, 1));
    await zara.send(`${meeting}/close`);
    expect((await settled(proposal)).state).toBe('contestable');
    expect((await oren.open(`${proposal}/recount`)).text).not.toMatch(/counted again:|Recounted/);
    expect((await oren.open(`${proposal}/dispute`)).text).toMatch(/^(?!.*Count again).*Annul the vote/);

    const complaint = { irregularity: 'miscount', affected: 1, remedy: 'recount', reasons: 'It was 1 to 2.' };
    const dispute = `${proposal}/disputes/${await town.makes(town.oren, `POST ${proposal}/disputes`, complaint)}`;
    const [drawn, ...others] = (await settled(dispute)).lot.arbiters;
    const judge = await browserOf(town.service, drawn);
    const { text } = await judge.open(dispute);
    expect(text).toContain('Uphold it: annul the vote');
    expect(text).toMatch(/^(?!.*Counted again just now).*Hands cannot be counted again\./);
    for (const one of [drawn, ...others])
      await (
        await browserOf(town.service, one)
      ).send(`${dispute}/opinions`, { finding: 'upheld', reasons: 'So it was.' });
    expect((await settled(proposal)).state).toBe('annulled');
  });

  test('goes back to discussion if its session is called off or never held', async () => {
    const proposal = await admitted('A bench');
    const off = await convened(proposal, 3);
    await calls(proposal, off);
    await zara.send(`${off}/cancellation`, { reason: 'Snow.' });
    expect(await settled(proposal)).toMatchObject({ state: 'deliberation', meeting: null });

    await calls(proposal, await convened(proposal, 3));
    expect((await settled(proposal)).state).toBe('frozen');
    await town.passes({ days: 4 });
    expect((await settled(proposal)).state).toBe('deliberation');
  });
});
