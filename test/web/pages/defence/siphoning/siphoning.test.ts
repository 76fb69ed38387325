// Who is after what: members' reports, the summaries and their patterns, and who may see them.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { PatternWithEntries, Summary } from '#defence/siphoning';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import type { Person, Somebody } from '../../../../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

journey();

type Answered = Omit<Summary, 'patterns'> & { trend: number[]; patterns: PatternWithEntries[] };

const SOLD = 'ownership-and-custody';
let town: TownWithYard;
let mara: Browser, rana: Browser, arno: Browser;
let agent: Person;
let aurelia: string, silk: string, glass: string;

beforeAll(async () => {
  town = await openTownWithYard();
  aurelia = await town.party('external', 'Aurelia');
  agent = await town.representative(aurelia, 'Arno');
  const signIn = ({ id }: Somebody) => browserOf(town.service, id);
  [mara, rana, arno] = [await signIn(town.mara), await signIn(town.rana), await signIn(agent)];
});
afterAll(() => town.close());

const summary = (who: Somebody, party: string, query = '') =>
  town.reads<Answered>(who, `/defence/parties/${party}${query}`);

async function asks(who: Somebody, party: string, material: string, amount: number): Promise<number> {
  const { status } = await town.tries(who, 'POST /requests', {
    party,
    material,
    quantity: kg(amount),
    purpose: 'Trade',
  });
  return status;
}

/** Mara sells a lot of her own. */
async function sells(material: string, amount: number, to: string, buyer: Somebody): Promise<void> {
  const lot = await town.lot(material, amount, { owner: town.mara.id, custodian: town.mara.id });
  const transfer = await town.makes(town.mara, `POST /lots/${lot}/offers`, { to, passes: SOLD });
  await town.does(buyer, `POST /lots/${lot}/offers/${transfer}/acceptance`);
}

describe('a member’s report', () => {
  test('needs neither a party nor a catalogue, and is shown as that member’s own account', async () => {
    expect((await mara.open('/defence')).html).toContain('href="/reported-attempts/new"');
    expect((await mara.open('/reported-attempts/new')).text).not.toContain('Which material');
    const sent = await mara.send('/reported-attempts/new', {
      channel: 'gate',
      statement: 'A <b>van</b> wanted cable.',
    });
    expect(sent.location).toBe('/reported-attempts');
    for (const path of ['/reported-attempts', '/refused-requests'])
      expect((await mara.open(path)).text).toContain(
        'Unknown or unlisted party “A <b>van</b> wanted cable.” Reported by Mara · At the gate',
      );
  });

  test('can be withdrawn by the member who made it, and then no longer counts', async () => {
    const mistaken = { channel: 'gate', statement: 'The wrong firm.', party: aurelia };
    const report = await town.makes(town.mara, 'POST /reported-attempts', mistaken);
    const before = await town.head();
    const withdrawal = `/reported-attempts/${report}/withdrawal`;
    expect((await mara.open('/reported-attempts')).html).toContain(`href="${withdrawal}"`);
    expect((await town.tries(town.kim, `POST ${withdrawal}`)).body['name']).toBe('NotYourAttemptReport');
    expect((await mara.open(withdrawal)).text).toContain('It will no longer be listed or counted');
    expect((await mara.send(withdrawal)).location).toBe('/reported-attempts');
    expect((await mara.open('/defence')).text).not.toMatch(/The wrong firm|Aurelia/);
    expect((await summary(town.mara, aurelia)).reports).toBe(0);
    expect((await mara.open(`/reported-attempts?asOf=${before}`)).text).toContain('The wrong firm.');
    expect((await town.tries(town.mara, `POST ${withdrawal}`)).body['name']).toBe('NoSuchAttemptReport');
  });

  test('is refused with a time in the future, a facility or an unknown material, and keeps what was typed', async () => {
    const report = { channel: 'phone', statement: 'They rang twice.' };
    const { status, html } = await mara.send('/reported-attempts/new', { ...report, occurredAt: '2999-01-01T10:00' });
    expect([status, html.includes('They rang twice.')]).toEqual([422, true]);
    const refusal = async (who: Somebody, more: object) =>
      (await town.tries(who, 'POST /reported-attempts', { ...report, ...more })).body['name'];
    expect(await refusal(town.mara, { party: town.loom })).toBe('NotAnOutsideParty');
    expect(await refusal(town.mara, { material: 'gold' })).toBe('NotInTheCatalogue');
    expect(await refusal(town.rana, {})).toBe('MayNotReportAttempt');
  });

  test('shuts nobody out, counts as no refusal, and stays hidden from the party', async () => {
    glass = await town.material('Glass');
    const closes = { attempts: 1, within: { days: 7 }, lasting: { days: 7 } };
    await town.enacts('watchful', [{ kind: 'barrier-response', id: 'shut', materials: [glass], closes }]);
    const report = { channel: 'phone', statement: 'Offered cash.', party: town.meridian, material: glass };
    const { location } = await mara.send('/reported-attempts/new', report);
    expect(location).toBe(`/defence/parties/${town.meridian}#reports`);
    expect(await summary(town.mara, town.meridian)).toMatchObject({ reports: 1, asked: 0, refused: 0 });
    expect((await mara.open('/defence')).text).toMatch(
      /Last 30 days Siphon attempts 0 Reported by members 2 .*Lately Meridian: “Offered cash.”/,
    );

    expect(await town.reads(town.rana, '/defence')).toEqual({ rows: [] });
    expect(await town.reads(town.rana, '/reported-attempts')).toEqual({ rows: [] });
    expect((await summary(town.rana, town.meridian)).reports).toBe(0);
    expect((await rana.open(`/defence/parties/${town.meridian}`)).text).not.toMatch(/Offered cash|Mara/);
    expect((await rana.open('/reported-attempts')).status).toBe(403);
    expect(await asks(town.rana, town.meridian, glass, 10)).toBe(200);
    expect((await mara.open('/defence')).text).not.toContain('Who is after what');
  });
});

describe('the summary of a party', () => {
  let beforeAffiliation: number;

  beforeAll(async () => {
    const { meridian } = town;
    silk = await town.material('Silk');
    await town.enacts('silk-stays', [{ kind: 'untouchable', id: 'silk', materials: [silk], parties: [meridian] }]);
    await asks(town.rana, meridian, silk, 80);
    await town.passes({ days: 31 });
    // Too long after the refusal to be pointed out.
    await sells(silk, 5, aurelia, agent);
    await asks(town.rana, meridian, silk, 70);
    await asks(agent, aurelia, silk, 60);
    await sells(silk, 40, aurelia, agent);
    await sells(glass, 25, meridian, town.rana);
    beforeAffiliation = await town.head();
    await town.does(town.zara, `POST /parties/${meridian}/affiliates`, { affiliate: aurelia });
    const signIn = ({ id }: Somebody) => browserOf(town.service, id);
    [mara, rana, arno] = [await signIn(town.mara), await signIn(town.rana), await signIn(agent)];
  });

  test('says what it and its affiliates asked for, were refused and got, and the trend', async () => {
    const { rows } = await town.reads<{ rows: Answered[] }>(town.mara, '/defence');
    expect(rows).toMatchObject([
      {
        party: town.meridian,
        affiliates: [aurelia],
        trend: [0, 0, 0, 1, 0, 0, 0, 1],
        materials: [
          { material: silk, asked: 3, refused: 2, refusedBy: [{ rule: 'silk-stays', refused: 2 }], received: [kg(45)] },
          { material: glass, asked: 1, refused: 0, received: [kg(25)] },
        ],
      },
    ]);
    const { text, html } = await mara.open('/defence');
    expect(text).toMatch(/Meridian with Aurelia Silk 2 Got it from a member after a refusal/);
    expect(html).toContain('oldest first: 0; 0; 0; 0; 0; 0; 0; 0; 0; 0; 1; 1');
  });

  test('points out three patterns with their entries, also from before the affiliation was known', async () => {
    const { patterns } = await summary(town.mara, aurelia);
    const told = patterns.map(({ kind, entries }) => [
      kind,
      ...entries.map((one) => `${one.kind} ${one.quantity.amount}`),
    ]);
    expect(told).toEqual([
      ['repeated-tries', 'refusal 80', 'refusal 70'],
      ['asked-by-affiliate', 'refusal 80', 'request 60'],
      ['through-a-member', 'refusal 70', 'handover 40'],
    ]);
    const { text } = await mara.open(`/defence/parties/${aurelia}`);
    expect(text).toContain('Aurelia received silk from a member within 30 days of a refusal to Meridian.');
    expect(text).toContain('Aurelia received 40 kg of silk from Mara');
  });

  test('says which protocol refused what', async () => {
    const { text, html } = await mara.open(`/defence/parties/${aurelia}`);
    expect(text).toMatch(/Why it was refused .+ silk \(2\)/);
    expect(html).toContain('href="/protocols/silk-stays"');
  });

  test('can be read as of any moment', async () => {
    const then = await summary(town.mara, town.meridian, `?asOf=${beforeAffiliation}`);
    expect([then.affiliates, then.patterns.map(({ kind }) => kind)]).toEqual([[], ['repeated-tries']]);
    const { text } = await mara.open(`/defence/parties/${town.meridian}?asOf=${beforeAffiliation}`);
    expect(text).toContain('2 of 3 requests were refused.');
    expect(text).not.toMatch(/Aurelia|Propose a protocol|Report an attempt/);
  });

  test('shows a representative their own party’s figures, and nothing of its affiliates', async () => {
    expect(await summary(agent, aurelia)).toMatchObject({ party: aurelia, affiliates: [], refused: 0, patterns: [] });
    for (const path of ['/defence', `/defence/parties/${aurelia}`])
      expect((await arno.open(path)).text).not.toMatch(/Meridian|Mara|Worth a look/);
    const theirs = `/defence/parties/${town.meridian}`;
    expect((await arno.open(theirs)).status).toBe(404);
    expect((await town.tries(agent, `GET ${theirs}`)).status).toBe(404);
    expect((await new Browser(town.service.url).open(theirs)).location).toMatch(/^\/sign-in/);
  });

  test('leads to a protocol and to a barrier with the parties and the materials ticked', async () => {
    const { html } = await mara.open(`/defence/parties/${town.meridian}`);
    for (const [label, at] of [
      ['Propose a protocol', 'clauses.0'],
      ['Propose a barrier', 'scope'],
    ]) {
      const href = new RegExp(`href="([^"]+)">${label}<`).exec(html)?.[1] ?? '';
      const form = (await mara.open(href.replaceAll('&amp;', '&'))).html;
      const ticked = [...form.matchAll(/<input[^>]* name="([^"]+)"[^>]* checked/g)].map(([, name]) => name);
      const wanted = [`materials.${silk}`, `materials.${glass}`, `parties.${town.meridian}`, `parties.${aurelia}`];
      expect(ticked).toEqual(expect.arrayContaining(wanted.map((name) => `${at}.${name}`)));
    }
  });

  test('follows a corrected weight', async () => {
    const timber = await town.material('Timber');
    const lot = await town.lot(timber, 100);
    const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, { to: aurelia, passes: SOLD });
    const { body } = await town.does(agent, `POST /lots/${lot}/offers/${transfer}/acceptance`);
    const correction = { entry: body['position'], quantity: kg(90), reason: 'The pallet was weighed too.' };
    const id = await town.makes(town.kim, `POST /lots/${lot}/corrections`, correction);
    await town.does(town.lee, `POST /corrections/${id}/confirmation`);
    const { materials } = await summary(town.mara, aurelia);
    expect(materials.find(({ material }) => material === timber)?.received).toEqual([kg(90)]);
  });

  test('counts a lot once, however often it changes hands between affiliates', async () => {
    const slate = await town.material('Slate');
    const lot = await town.lot(slate, 30);
    const hands = async (giver: Somebody, to: string, taker: Somebody) => {
      const transfer = await town.makes(giver, `POST /lots/${lot}/offers`, { to, passes: SOLD });
      await town.does(taker, `POST /lots/${lot}/offers/${transfer}/acceptance`);
    };
    await hands(town.kim, aurelia, agent);
    await hands(agent, town.meridian, town.rana);
    const received = async (who: Somebody) =>
      (await summary(who, town.meridian)).materials.find(({ material }) => material === slate)?.received;
    expect([await received(town.mara), await received(town.rana)]).toEqual([[kg(30)], [kg(30)]]);
  });
});

test('the front page counts every offer that was blocked in the last 30 days', async () => {
  const lot = await town.lot(silk, 10);
  const offer = () => town.tries(town.kim, `POST /lots/${lot}/offers`, { to: town.meridian, passes: SOLD });
  await offer();
  await town.passes({ days: 31 });
  await Promise.all(Array.from({ length: 101 }, offer));
  const { text } = await (await browserOf(town.service, town.mara.id)).open('/defence');
  expect(text).toContain('Blocked offers 101 Reported');
});
