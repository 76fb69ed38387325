// A published report keeps its figures, says what has changed since, and can be restated.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { unzipSync } from 'fflate';
import { addAmounts, addDays, subtractAmounts } from '#kernel';
import { seeded } from '../../bench/history.ts';
import { cancel, correctIntake, OWN } from '../../custody/trade/selling.ts';
import { journey } from '../../support/journey.ts';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { SEED } from '../../support/seed.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { download } from './town.ts';

journey();

let town: TownWithYard;
let dealer: string;
const visitor = () => new Browser(town.url);
const open = async (who: { id: string }, path: string) => {
  await town.passes({});
  return (await browserOf(town.service, who.id)).open(path);
};

beforeAll(async () => {
  town = await openTownWithYard({ rules: { publicity: { totals: true, outflows: true } } });
  dealer = await town.party('external', 'Alder Glassworks');
});
afterAll(() => town.close());

const today = () => town.in({}).slice(0, 10);
const noonOn = (day: string) => `${day}T12:00:00.000Z`;
const takeIn = (material: string, amount: number, day: string, more = {}) =>
  town.makes(town.kim, 'POST /intakes', {
    material,
    quantity: kg(amount),
    owner: town.community,
    custodian: town.community,
    place: town.place,
    provenance: 'Kiln Road',
    occurredAt: noonOn(day),
    confirmed: true,
    ...more,
  });
const sell = async (lot: string, amount: number, day: string) =>
  `/sales/${await town.makes(town.kim, 'POST /sales', { to: dealer, occurredAt: noonOn(day), lines: [{ lot, quantity: kg(amount) }] })}`;
const dump = (lot: string, amount: number, day: string, operation = 'D1') =>
  town.does(town.kim, `POST /lots/${lot}/write-offs`, {
    cause: 'disposed',
    operation,
    quantity: kg(amount),
    occurredAt: noonOn(day),
    reason: 'It was wet.',
  });
const publish = async (title: string, from: string, to: string) =>
  `/documentaries/${await town.makes(town.zara, 'POST /documentaries', { title, from, to })}`;
const hrefOf = (html: string, text: string) =>
  new RegExp(`href="([^"]+)"[^>]*>${text}`).exec(html)![1]!.replaceAll('&amp;', '&');

describe('a report on a month in which 10 t came in, and 4 t went to landfill unrecorded', () => {
  let from: string, to: string, lot: string, path: string, before: string;

  beforeAll(async () => {
    [from, to] = [addDays(today(), -400), addDays(today(), -371)];
    lot = await takeIn(await town.material(), 10_000, from);
    path = await publish('That month', from, to);
    before = (await open(town.mara, `${path}/report`)).text;
    await town.passes({ days: 2 });
    await dump(lot, 4000, to);
  });

  test('said nothing of changes before the entry', () => {
    expect(before).toMatch(/Diverted from disposal 100% \(10\st\)/);
    expect(before).not.toContain('Later entries');
  });

  test('keeps its figures, and gives each changed one as published and as it is now', async () => {
    await town.passes({});
    const { text, html } = await visitor().open(`${path}/report`);
    expect(text).toContain('Later entries have changed this period');
    expect(text).toContain('Diverted from disposal 100% by weight 60% by weight');
    expect(text).toMatch(/Weight diverted from disposal 10,000\skg 6,000\skg/);
    expect(text).toContain('Diverted from disposal 100% (');
    expect(text).not.toMatch(/Taken in 10,000\skg 10,000/);
    expect(html).not.toContain('/movements');
  });

  test('leads a member to the later entry, with who entered it, when and why', async () => {
    const list = hrefOf((await open(town.mara, path)).html, 'See the later entries');
    const { text } = await open(town.mara, list);
    expect(text).toMatch(/Entered later but dated on or before .*−4,000\skg/);
    expect(text).toMatch(/Entered by Kim .*It was wet.*Late entry: happened on .* recorded on/);
    expect(text).not.toContain('Kiln Road');
  });

  test('opens a member’s figures as of the publication', async () => {
    const { figuresAsOf } = await town.reads(town.mara, path);
    const { html } = await open(town.mara, `${path}/report`);
    expect(html).toMatch(new RegExp(`href="/movements\\?measure=takenIn[^"]*asOf=${String(figuresAsOf)}"`));
  });

  test('is reached from a page of the past by the same list', async () => {
    const { figuresAsOf } = await town.reads(town.mara, path);
    await takeIn(await town.material('Paper'), 77, addDays(today(), -1));
    const past = await open(town.mara, `/dashboard?asOf=${String(figuresAsOf)}`);
    const { text } = await open(town.mara, hrefOf(past.html, 'See who entered'));
    expect(text).toContain('It was wet.');
    expect(text).not.toMatch(/Kiln Road|77\skg/);
  });

  test('is named by the forms that would change it, and on the Today of whoever may restate it', async () => {
    const { rows } = await town.reads<{ rows: { entry: number }[] }>(town.kim, `/lots/${lot}/entries`);
    expect((await open(town.kim, `/lots/${lot}/entries/${rows[0]!.entry}`)).text).toContain(
      'published report “That month”',
    );
    expect((await open(town.kim, `/sales/new?lot=${lot}`)).html).toContain(
      `data-from="${from}" data-to="${to}" hidden`,
    );
    const task = 'Later entries have changed the report “That month”';
    expect((await open(town.zara, '/')).text).toContain(task);
    expect((await open(town.kim, '/')).text).not.toContain(task);
  });

  test('makes the next report say why it starts with another stock', async () => {
    const next = await publish('The next month', addDays(to, 1), addDays(to, 30));
    const { text, html } = await open(town.mara, `${next}/report`);
    expect(text).toMatch(/The stock at the start is 4,000\skg less than “That month” gives for its end/);
    expect((await open(town.mara, hrefOf(html, 'See the later entries'))).text).toContain('It was wet.');
    await town.does(town.zara, `DELETE ${next}`);
  });

  test('has the published figures in its download, until it is restated', async () => {
    const reportIn = async () =>
      Buffer.from(unzipSync(await download(`${town.url}${path}/zip`))['report.html']!).toString();
    await town.passes({});
    expect(await reportIn()).toContain('Later entries have changed this period');
    expect(await reportIn()).not.toContain('60%');

    await town.refuses('NotAChronicler', town.kim, `POST ${path}/restatement`);
    const zara = await browserOf(town.service, town.zara.id);
    expect((await zara.open(`${path}/restatement`)).text).toContain('100% by weight 60% by weight');
    expect((await zara.send(`${path}/restatement`)).location).toBe(`${path}/report`);
    await town.passes({});
    const { text, html } = await visitor().open(`${path}/report`);
    expect(text).toMatch(/Restated on .*Diverted from disposal 60%/);
    expect(text).not.toContain('Later entries');
    const earlier = await visitor().open(hrefOf(html, 'See the earlier figures'));
    expect(earlier.text).toMatch(/These figures were replaced on .*Diverted from disposal 100% \(/);
    expect(await reportIn()).toMatch(/Restated on.*60%/s);
    expect((await open(town.zara, '/')).text).not.toContain('have changed the report');
    expect((await open(town.zara, '/record')).text).toContain('restated the figures of the report');
  });
});

test('a report whose period is changed and changed back is marked too, but not one whose title is mended', async () => {
  const period = { from: addDays(today(), -500), to: addDays(today(), -490) };
  const path = await publish('Tittle', period.from, period.to);
  const countAfter = async (changed: object) => {
    await town.does(town.zara, `PUT ${path}`, { title: 'Title', ...changed });
    return (await town.reads<{ restatements: unknown[] }>(town.zara, path)).restatements.length;
  };
  expect([
    await countAfter(period),
    await countAfter({ ...period, to: period.from }),
    await countAfter(period),
  ]).toEqual([0, 1, 2]);
  expect((await visitor().open(path)).text).toContain('Restated on');
  await town.does(town.zara, `DELETE ${path}`);
});

test('a report whose period is running cannot be restated', async () => {
  const path = await publish('So far', addDays(today(), -5), today());
  await town.refuses('NothingToRestate', town.zara, `POST ${path}/restatement`);
  await town.does(town.zara, `DELETE ${path}`);
});

test('no report names one that was withdrawn, even on a page of the past', async () => {
  const day = (n: number) => addDays(today(), n - 700);
  const first = await publish('Withdrawn title', day(0), day(9));
  await takeIn(await town.material(), 50, day(5));
  const second = await publish('Second', day(10), day(19));
  const past = `${second}/report?asOf=${await town.passes({})}`;
  expect((await visitor().open(past)).text).toContain('Withdrawn title');
  await town.does(town.zara, `DELETE ${first}`);
  expect((await visitor().open(past)).text).not.toContain('Withdrawn title');
  await town.does(town.zara, `DELETE ${second}`);
});

test('a load’s page of the past leads to its correction, though that was booked on its heap', async () => {
  const material = await town.material();
  const day = addDays(today(), -2);
  const load = await takeIn(material, 500, day, { into: await takeIn(material, 10, day) });
  const position = await town.passes({});
  await correctIntake(town, load, 400);
  const { html } = await open(town.mara, `/lots/${load}?asOf=${position}`);
  expect((await open(town.mara, hrefOf(html, 'See who entered'))).text).toMatch(/Taken in \(correction\).*−100\skg/);
});

test('a correction and a cancelled sale name who made them, and who confirmed', async () => {
  const material = await town.material();
  const day = addDays(today(), -3);
  const lot = await takeIn(material, 2000, day);
  await cancel(town, await sell(await takeIn(material, 300, day), 300, day));
  await correctIntake(town, lot, 200);
  const list = `/movements?material=${material}&measure=inStock`;
  const { text } = await open(town.mara, list);
  expect(text.match(/Kim, confirmed by Lee/g)).toHaveLength(2);
  expect(text).toMatch(/Kim, confirmed by Lee[^+]*Wrong buyer/);
  const { rows } = await town.reads<{ rows: Record<string, unknown>[] }>(town.mara, list);
  const people = rows.map(({ by, proposedBy }) => [by, proposedBy]);
  expect(people.slice(0, 3)).toEqual([
    [town.lee.id, town.kim.id],
    [town.lee.id, town.kim.id],
    [town.kim.id, null],
  ]);
  const csv = (await open(town.mara, list.replace('?', '.csv?'))).html.split('\r\n');
  const cellOf = (heading: string) => csv[1]!.split(',')[csv[0]!.split(',').indexOf(heading)];
  expect([cellOf('By'), cellOf('Proposed by')]).toEqual(['Lee', 'Kim']);
});

test('for every term of the equation, what was published plus the listed entries equals today’s', async () => {
  const TERMS = [
    'takenIn',
    'received',
    'made',
    'found',
    'openingStock',
    'passedOn',
    'used',
    'disposed',
    'lost',
    'stolen',
    'inStock',
  ];
  const random = seeded(SEED);
  const below = (limit: number) => Math.floor(random() * limit);
  const material = await town.material();
  const first = addDays(today(), -200);
  const lots: { lot: string; day: number }[] = [];
  const sales: string[] = [];
  const reports: { path: string; from: string; to: string }[] = [];
  const pick = () => lots[below(lots.length)]!;
  const dayAfter = ({ day }: { day: number }) => addDays(first, day + below(40));
  const load = async (more = {}) => {
    const day = below(120);
    lots.push({ lot: await takeIn(material, 1000 + below(1000), addDays(first, day), more), day });
  };
  const writeOff = (cause: string, of = pick()) =>
    town.does(town.kim, `POST /lots/${of.lot}/write-offs`, {
      cause,
      quantity: kg(1 + below(30)),
      occurredAt: noonOn(dayAfter(of)),
      reason: 'Seen late.',
    });
  async function sellAndTakeBack(of = pick()) {
    const day = dayAfter(of);
    const { lines } = await town.reads<{ lines: { lot: string }[] }>(town.kim, await sell(of.lot, 1 + below(30), day));
    const back = { to: town.community, passes: OWN, place: town.place, occurredAt: noonOn(addDays(day, 1 + below(9))) };
    await town.does(town.kim, `POST /lots/${lines[0]!.lot}/handovers`, back);
  }
  const product = await town.material('Cullet');
  await town.does(town.kim, `PUT /facilities/${town.loom}`, { type: 'bioloom', state: 'in-use' });
  const shed = await town.makes(town.kim, 'POST /places', { name: 'Shed', party: town.loom });
  async function run(day = addDays(first, below(120))) {
    const lot = await takeIn(material, 10, day, { custodian: town.loom, place: shed });
    const made = { outputs: [{ material: product, quantity: kg(8) }], losses: [{ name: 'Dust', mass: kg(2) }] };
    await town.does(town.kim, 'POST /runs', {
      facility: town.loom,
      inputs: [{ lot }],
      ...made,
      occurredAt: noonOn(addDays(day, 1)),
    });
  }
  const acts = [
    () => load(),
    (heap = pick()) => takeIn(material, 1 + below(100), dayAfter(heap), { into: heap.lot }),
    sellAndTakeBack,
    run,
    () => load({ isOpeningStock: true }),
    async (of = pick()) => sales.push(await sell(of.lot, 1 + below(30), dayAfter(of))),
    (of = pick()) => dump(of.lot, 1 + below(30), dayAfter(of), below(2) ? 'D1' : 'R3'),
    () => writeOff('lost'),
    () => writeOff('taken'),
    () => correctIntake(town, pick().lot, 2001 + below(100_000) / 100),
    async () => sales.length > 0 && cancel(town, sales.splice(below(sales.length), 1)[0]!),
  ];
  await load();
  for (let step = 0; step < 140; step += 1) {
    await acts[step < acts.length ? step : below(acts.length)]!();
    if (step % 20 !== 3 || step > 100) continue;
    const from = addDays(first, below(100));
    const to = addDays(from, 20 + below(40));
    reports.push({ path: await publish('Drawn', from, to), from, to });
  }

  type Row = { day: string; counted: string };
  async function listAll(query: string): Promise<Row[]> {
    const rows: Row[] = [];
    for (let cursor = ''; ;) {
      const page = await town.reads<{ rows: Row[]; next?: string }>(town.mara, `/movements?${query}&limit=7${cursor}`);
      rows.push(...page.rows);
      if (!page.next) return rows;
      cursor = `&cursor=${page.next}`;
    }
  }
  const sum = (rows: Row[]) => rows.reduce((all, { counted }) => addAmounts(all, counted), '0');
  const changed = new Set<string>();
  for (const { path, from, to } of reports) {
    const position = String((await town.reads(town.mara, path))['figuresAsOf']);
    const figuresAt = async (more: string) =>
      (await town.reads<{ custody: Record<string, string> }>(town.mara, `/dashboard?from=${from}&to=${to}${more}`))
        .custody;
    const [published, now] = [await figuresAt(`&asOf=${position}`), await figuresAt('')];
    const differenceOf = (term: string) => subtractAmounts(now[term]!, published[term]!);
    const later = await listAll(hrefOf((await open(town.mara, path)).html, 'See the later entries').split('?')[1]!);
    const listed: Record<string, string> = { stockAtStart: sum(later.filter(({ day }) => day < from)) };
    for (const term of TERMS)
      listed[term] = sum(await listAll(`measure=${term}&from=${from}&to=${to}&after=${position}`));
    expect(listed).toEqual(Object.fromEntries(Object.keys(listed).map((term) => [term, differenceOf(term)])));
    expect(sum(later)).toBe(differenceOf('inStock'));
    for (const [term, amount] of Object.entries(listed)) if (amount !== '0') changed.add(term);
  }
  // Another seed may leave a term or two unchanged.
  expect(changed.size).toBeGreaterThanOrEqual(TERMS.length - 1);
}, 120_000);
