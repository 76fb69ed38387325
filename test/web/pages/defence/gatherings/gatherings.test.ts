// Gatherings and calls for help over HTTP, as organisers, members and people without an account use them.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { PLEDGES_AN_HOUR } from '#defence/calls-for-help';
import type { Duration } from '#kernel';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf, type PageSeen } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

journey();

const NOBODY = { id: '', token: undefined };
let town: TownWithYard;
let mara: Browser, kim: Browser, rana: Browser;

beforeAll(async () => {
  town = await openTownWithYard();
  const signIn = ({ id }: { id: string }) => browserOf(town.service, id);
  [mara, kim, rana] = [await signIn(town.mara), await signIn(town.kim), await signIn(town.rana)];
});
afterAll(() => town.close());

const visitor = () => new Browser(town.service.url);
const passes = (time: Duration) => town.passes(time);
const at = (time: Duration) => town.in(time);

/** As a form's field has it, in the community's time zone. */
async function local(time: Duration): Promise<string> {
  const { timeZone } = await town.reads<{ timeZone: string }>(town.mara, '/community');
  return new Date(at(time)).toLocaleString('sv', { timeZone }).slice(0, 16).replace(' ', 'T');
}

function ledTo({ location, text }: PageSeen): string {
  if (location === null) throw new Error(text);
  return location;
}

const found = (pattern: RegExp, { html }: PageSeen): string => pattern.exec(html)?.[1] ?? `no ${pattern.source}`;

const plans = (more: object = {}) =>
  town.makes(town.mara, 'POST /gatherings', {
    title: 'Repair fair',
    where: 'The hall',
    startsAt: at({ hours: 1 }),
    endsAt: at({ hours: 5 }),
    ...more,
  });

/** Mara asks for 100 kg of ice and a welder. */
async function calls(occasion: string, subject: string) {
  const path = ledTo(
    await mara.send(`/calls-for-help/new/${occasion}/${subject}`, {
      title: 'Bring <ice>',
      where: 'Side door',
      until: await local({ hours: 4 }),
      'needs.0.kind': 'things',
      'needs.0.what': 'Ice',
      'needs.0.amount': '100',
      'needs.0.unit': 'kg',
      'needs.1.kind': 'things',
      'needs.2.kind': 'hands',
      'needs.2.what': 'Welders',
      'needs.2.amount': '1',
    }),
  );
  return { path, link: found(/data-share="[^"]*?(\/help\/[^"]+)"/, await mara.open(path)) };
}

const pledges = async (browser: Browser, to: string, need: number, amount: number, name = '') =>
  browser.send(`${to}/pledges`, { need: String(need), amount: String(amount), dueAt: await local({ hours: 1 }), name });

const pledgeOf = async (browser: Browser, link: string) =>
  found(/href="([^"]+)">Link to this pledge/, await browser.open(link));

describe('a call for help', () => {
  test('counts what is missing, on its way and here, and a late pledge is missing again', async () => {
    const incident = await town.makes(town.mara, 'POST /incidents', { site: town.place, kind: 'heat' });
    const { path, link } = await calls('incident', incident);
    const today = await kim.open('/');
    expect(today.text).toContain('Help is needed: Bring <ice>');
    expect(today.html).toContain(`<small><a href="${path}">Help is needed`);
    expect((await town.reads<{ tasks: object[] }>(town.kim, '/my-page')).tasks).toContainEqual(
      expect.objectContaining({ kind: 'calls-for-help', href: path }),
    );

    const bo = visitor();
    // Bo may pass on the address that is shown next, so it must not be the pledge's own.
    expect(ledTo(await pledges(bo, link, 1, 100, 'Bo'))).toBe(link);
    const receipt = await pledgeOf(bo, link);
    ledTo(await pledges(kim, path, 2, 1));
    expect((await bo.open(link)).text).toMatch(/We have enough.*What you pledged Ice: 100 kg On the way/);
    expect((await kim.open('/')).text).not.toContain('Help is needed');
    expect((await pledges(visitor(), link, 1, 5, 'Al')).text).toContain('enough of this now');

    const whenEnough = await passes({});
    await passes({ minutes: 61 });
    expect((await visitor().open(receipt)).text).toMatch(/Ice: 100 kg Late.*Ice 100 kg missing/);
    expect((await visitor().open(`${link}?asOf=${whenEnough}`)).text).toContain('We have enough');

    const arrival = `${path}/pledges/${found(/pledges\/([0-9a-f-]{36})\./, await bo.open(link))}/arrival`;
    ledTo(await mara.send(arrival, { 'amount:number': '80' }));
    expect((await bo.open(link)).text).toContain('Ice 20 kg missing 100 kg needed · 80 kg here · 0 kg on the way');

    await town.does(town.kim, `POST /incidents/${incident}/closure`, { cause: 'A valve.' });
    expect((await bo.open(link)).text).toContain('This call has ended');
    expect((await pledges(bo, link, 1, 20, 'Bo')).status).toBe(409);
  });

  const incident = () => town.makes(town.mara, 'POST /incidents', { kind: 'leak' });
  test.each<[string, string, () => Promise<string>, (subject: string, path: string) => Promise<unknown>]>([
    ['an organiser ends it', 'gathering', plans, (_, path) => mara.send(`${path}/end`)],
    [
      'its gathering is cancelled',
      'gathering',
      plans,
      (id) => mara.send(`/gatherings/${id}/cancellation`, { reason: 'Rain.' }),
    ],
    ['its incident is closed', 'incident', incident, (id) => kim.send(`/incidents/${id}/closure`, { cause: 'Rust.' })],
    [
      'it was a false alarm',
      'incident',
      incident,
      (id) => kim.send(`/incidents/${id}/false-alarm`, { reason: 'Dew.' }),
    ],
    ['its time runs out', 'gathering', plans, () => passes({ hours: 4 })],
  ])('expects nobody any more once %s', async (_, occasion, begins, ends) => {
    const subject = await begins();
    const { path, link } = await calls(occasion, subject);
    const bo = visitor();
    ledTo(await pledges(bo, link, 1, 30, 'Bo'));
    await ends(subject, path);
    for (const { text } of [await bo.open(link), await mara.open(path)]) {
      expect(text).toContain('Ice: 30 kg No longer needed: the call has ended.');
      expect(text).toContain('What was needed Ice 100 kg needed · 0 kg arrived');
      expect(text).not.toMatch(/on the way|expected|is coming|Until/i);
    }
  });

  test('shows outsiders only the needs, and nothing public leads to its link', async () => {
    const gathering = await plans();
    const { path, link } = await calls('gathering', gathering);
    const code = link.split('/').at(-1) as string;
    ledTo(await pledges(visitor(), link, 1, 10, 'Bo Secret'));

    const { text } = await visitor().open(link);
    for (const hidden of ['Bo Secret', 'Mara', 'Repair fair']) expect(text).not.toContain(hidden);
    const board = await town.reads(NOBODY, link);
    expect(Object.keys(board)).toEqual(['title', 'message', 'where', 'until', 'state', 'needs']);
    expect((await mara.open(path)).text).toContain('Bo Secret');

    for (const page of ['/', `/gatherings/${gathering}`, '/calls-for-help', path])
      for (const outsider of [visitor(), rana]) expect((await outsider.open(page)).html).not.toContain(code);
    expect((await town.tries(town.rana, `GET ${path}`)).status).toBe(403);
    const logged = JSON.stringify(town.service.service.stores.log.readAll(0, 10_000));
    for (const secret of [code, 'Bo Secret']) expect(logged).not.toContain(secret);

    for (const wrong of ['0'.repeat(code.length), encodeURIComponent('é'.repeat(code.length))]) {
      expect((await visitor().open(link.replace(code, wrong))).status).toBe(404);
      expect((await pledges(visitor(), link.replace(code, wrong), 1, 1, 'Al')).status).toBe(404);
    }
  });

  test('lets helpers withdraw and organisers remove, change and end', async () => {
    const { path, link } = await calls('gathering', await plans());
    const bo = visitor();
    const al = visitor();
    const ofBo = await pledgeOf(bo, ledTo(await pledges(bo, link, 1, 30, 'Bo')));
    const ofAl = await pledgeOf(al, ledTo(await pledges(al, link, 1, 70, 'Al')));
    expect((await bo.send(`${ofBo.slice(0, -1)}x/withdrawal`)).status).toBe(404);
    expect((await bo.open(ledTo(await bo.send(`${ofBo}/withdrawal`)))).text).toMatch(/Withdrawn.*30 kg missing/);

    const appeal = { title: 'Welders only', where: 'Side door', until: await local({ hours: 4 }) };
    const ice = { 'needs.0.need': '1', 'needs.0.what': 'Ice', 'needs.0.drop': 'on' };
    const welders = { 'needs.1.need': '2', 'needs.1.kind': 'hands', 'needs.1.what': 'Welders', 'needs.1.amount': '3' };
    expect((await mara.send(`${path}/change`, { ...appeal, ...ice, ...welders })).text).toContain('cannot be dropped');
    const removal = found(/href="([^"]+\/removal)"/, await mara.open(path));
    expect((await rana.send(removal)).status).toBe(403);
    ledTo(await kim.send(removal));
    expect((await al.open(ofAl)).text).toContain('An organiser removed this pledge');

    ledTo(await mara.send(`${path}/change`, { ...appeal, ...ice, ...welders }));
    expect((await bo.open(link)).text).toMatch(/Welders only.*What is needed Welders 3 missing/);
    ledTo(await mara.send(`${path}/end`));
    expect((await bo.open(link)).text).toContain('This call has ended');
  });

  test('shows a mistake in the row where it was made', async () => {
    const { status, html, text } = await mara.send(`/calls-for-help/new/gathering/${await plans()}`, {
      title: 'Chairs',
      where: 'The hall',
      until: await local({ hours: 1 }),
      'needs.0.kind': 'things',
      'needs.1.kind': 'hands',
      'needs.1.what': 'Cooks',
      'needs.1.amount': 'a few',
    });
    expect([status, text]).toEqual([400, expect.stringContaining('How many? (1) : Enter a whole number.')]);
    expect(html).toMatch(/name="needs.0.amount"[^>]*aria-invalid[^>]*value="a few"/);
  });

  test('can be made after a vote, while it lasts', async () => {
    const rally = { kind: 'mandate-rally', purpose: 'Sandbags', place: 'The dyke', until: at({ days: 12 }) };
    await town.decides(rally);
    const form = found(/href="\/calls-for-help\/new\/rally\/([^"]+)"/, await mara.open('/calls-for-help'));
    expect((await calls('rally', form)).link).toMatch(/^\/help\//);
    await passes({ days: 12 });
    expect((await mara.open(`/calls-for-help/new/rally/${form}`)).text).toContain(
      'a call decided by a vote, and only until it ends',
    );
  });
});

describe('a gathering', () => {
  test('tells visitors what is on now and next, and what the organisers announce', async () => {
    const path = ledTo(
      await mara.send('/gatherings/new', {
        title: 'Open day',
        where: 'The yard',
        startsAt: await local({ hours: 1 }),
        endsAt: await local({ hours: 5 }),
        'programme.0.title': 'Soup',
        'programme.0.startsAt': await local({ hours: 3 }),
        'programme.1.title': 'Kettles',
        'programme.1.startsAt': await local({ hours: 1 }),
      }),
    );
    expect((await visitor().open('/')).html).toContain(`href="${path}"`);
    const [entry = ''] = /BEGIN:VEVENT.*END:VEVENT/s.exec((await visitor().open(`${path}/calendar`)).html) ?? [];
    expect(entry).toMatch(/DTSTART.*DTEND.*SUMMARY:Open day.*LOCATION:The yard/s);
    expect((await town.anybody.reads('/calendar')).text).toContain(entry);
    expect((await town.mara.reads('/my-page/calendar')).text).toContain(entry);

    await passes({ hours: 2 });
    expect((await rana.send(`${path}/announcements`, { text: 'Go home.' })).status).toBe(403);
    ledTo(await kim.send(`${path}/announcements`, { text: 'The gate is blocked.' }));
    expect((await visitor().open(path)).text).toMatch(/The gate is blocked.*Now · \S+ Kettles Next · \S+ Soup/);
    ledTo(await mara.send(found(/action="([^"]+\/removal)"/, await mara.open(path))));
    expect((await visitor().open(path)).text).not.toContain('The gate is blocked');
    expect((await visitor().open(`/record?about=${path.split('/').at(-1)}`)).text).toContain('planned a gathering');
  });

  test('that is cancelled says why, and ends its call for help', async () => {
    const gathering = await plans();
    const { link } = await calls('gathering', gathering);
    ledTo(await mara.send(`/gatherings/${gathering}/cancellation`, { reason: 'The hall is flooded.' }));
    expect((await visitor().open(`/gatherings/${gathering}`)).text).toContain('Cancelled The hall is flooded.');
    expect((await visitor().open(`/gatherings/${gathering}/calendar`)).html).toContain('STATUS:CANCELLED');
    expect((await pledges(visitor(), link, 1, 1, 'Bo')).text).toContain('has ended');
  });

  test.each([
    ['GatheringEndsTooEarly', () => ({ endsAt: at({ minutes: 30 }) })],
    ['GatheringTooLong', () => ({ endsAt: at({ days: 40 }) })],
    ['ItemOutsideGathering', () => ({ programme: [{ title: 'Soup', startsAt: at({ hours: 6 }) }] })],
    ['NoSuchGatheringSite', () => ({ site: town.meridian })],
  ])('is refused with %s', async (refusal, fault) => {
    await expect(plans(fault())).rejects.toThrow(refusal);
  });

  test('afterwards shows members what came in, went out and was refused there', async () => {
    const { kim: keeper, does, lot, place, meridian } = town;
    const glass = await town.material('Glass');
    const copper = await town.material('Copper');
    const clause = { kind: 'untouchable', id: 'copper', materials: [copper], parties: 'all-external', exceptions: [] };
    await town.enacts('copper-stays', [clause]);
    const brings = async (material: string, amount: number) => {
      const id = await lot(material, amount);
      await does(keeper, `POST /lots/${id}/moves`, { place });
      return id;
    };
    const sold = await brings(glass, 30);
    const wanted = await brings(copper, 7);
    const elsewhere = await lot(copper, 9);
    const here = await plans({ site: place });
    const everywhere = await plans();

    await passes({ hours: 2 });
    await brings(glass, 100);
    await lot(glass, 5);
    const offer = await town.makes(keeper, `POST /lots/${sold}/offers`, { to: meridian, passes: 'custody' });
    await does(town.rana, `POST /lots/${sold}/offers/${offer}/acceptance`);
    for (const id of [wanted, elsewhere])
      await town.tries(keeper, `POST /lots/${id}/offers`, { to: meridian, passes: 'custody' });
    await passes({ hours: 4 });
    await brings(glass, 1_000);

    expect((await mara.open(`/gatherings/${here}`)).text).toContain(
      'Came in Glass 100 kg Went out Glass 30 kg Refused Copper 7 kg 1 refusal',
    );
    expect(await town.reads(keeper, `/gatherings/${everywhere}/material`)).toEqual({
      cameIn: [{ material: glass, quantity: kg(105) }],
      wentOut: [{ material: glass, quantity: kg(30) }],
      refused: [{ material: copper, quantity: kg(16) }],
      refusals: 2,
    });
    expect((await rana.open(`/gatherings/${here}`)).text).not.toContain('Came in');
    expect((await town.tries(town.rana, `GET /gatherings/${here}/material`)).status).toBe(403);
  });
});

// Last, because it uses up the address's allowance.
test('links to a gathering, a call for help and a protocol have a preview of what a visitor may see', async () => {
  const previewOf = async (path: string) => {
    const html = await (await fetch(town.service.url + path, { headers: { 'user-agent': 'WhatsApp/2' } })).text();
    return /property="og:description" content="([^"]*)"/.exec(html)?.[1];
  };
  const gathering = await plans({ description: 'Bring a kettle.' });
  const { path, link } = await calls('gathering', gathering);
  expect(await previewOf(link)).toMatch(/Ice \(100 kg\), Welders \(1\)/);
  await town.enacts('all-stays', [
    { kind: 'two-person', id: 'two', materials: [await town.material('Tin')], second: 'member' },
  ]);
  const later = await plans();
  await town.does(town.mara, `POST /gatherings/${later}/cancellation`, { reason: 'Rain.' });
  expect(await previewOf(`/gatherings/${gathering}`)).toMatch(/\d:\d\d · The hall · Bring a kettle\.$/);
  expect(await previewOf(`/gatherings/${later}`)).toMatch(/^Cancelled · /);
  expect(await previewOf('/protocols/all-stays')).toBe('As told.');
  expect(await previewOf(path)).toBeUndefined();
});

test('a crowd can pledge from one address, but a flood is stopped', async () => {
  const { link } = await calls('gathering', await plans());
  const pledge = { need: 1, amount: 1, dueAt: at({ hours: 1 }), name: 'Bo' };
  const send = async () => (await town.tries(NOBODY, `POST ${link}/pledges`, pledge)).status;
  const statuses = (count: number) => Promise.all(Array.from({ length: count }, send));
  expect(new Set(await statuses(100))).toEqual(new Set([200]));
  expect(await statuses(PLEDGES_AN_HOUR - 90)).toContain(429);
});
