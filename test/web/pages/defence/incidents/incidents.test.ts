// Alarms over HTTP, without JavaScript: from scanning a label to closing the incident.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { jpegSegment, POSITION, withPosition } from '../../../../support/photo.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import type { Somebody } from '../../../../support/person.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { until } from '../../../../support/until.ts';
import { fieldsOn } from '../../../form-fields.ts';

journey();

let town: TownWithYard;
let kim: Browser, mara: Browser, rana: Browser;

beforeAll(async () => {
  town = await openTownWithYard();
  const signIn = ({ id }: Somebody) => browserOf(town.service, id);
  [kim, mara, rana] = [await signIn(town.kim), await signIn(town.mara), await signIn(town.rana)];
});
afterAll(() => town.close());

async function taps(browser: Browser, label: string, kind: string): Promise<string> {
  const { location, text } = await browser.send(label, { kind });
  if (location === null) throw new Error(text);
  return location;
}

const untilEmailed = (path: string, names: RegExp) =>
  until(async () => names.test((await mara.open(path)).text), 'the emails, which follow the alarm');

test('without an emergency plan, an injury alarm shows 112 first, and can be taken back if it was a mistake', async () => {
  expect((await mara.open('/')).html).toContain('href="/alarm"');
  const path = await taps(mara, '/alarm', 'hurt');
  await untilEmailed(path, /Oren and Zara/);
  const { text, html } = await mara.open(path);
  expect(text).toMatch(/Call 112 now.*Injury.*Stay with the injured person.*email: Iva, Kim, Lee, Oren and Zara/);
  expect(html).not.toContain(`${path}/closure`);
  expect((await mara.open('/defence')).text).toMatch(/One incident is open.*Injury Since today/);
  expect((await mara.open('/incidents/plans')).text).toContain('No phone can open this yet');
  await mara.send(`${path}/false-alarm`, { reason: 'Tapped by mistake.' });
  expect((await kim.open('/incidents')).text).toMatch(/No incident is open.*False alarm.*Tapped by mistake\./);
});

test('plain damage has its own button, name and advice, and accuses nobody of sabotage', async () => {
  expect((await mara.open('/alarm')).text).toContain('Broken into Something is damaged Something else');
  const path = await taps(mara, `/alarm/${town.place}`, 'damage');
  const { text } = await mara.open(path);
  expect(text).toMatch(/Damage at East yard.*nobody uses what is damaged/);
  expect(text).not.toMatch(/witness/i);
  expect((await kim.open('/')).text).toContain('Damage at East yard');
  await kim.send(`${path}/closure`, { cause: 'The storm took the fence.' });
});

test('the most urgent advice comes first, and none comes twice', async () => {
  const site = await town.makes(town.kim, 'POST /places', { name: 'Barn', party: town.community });
  for (const kind of ['break-in', 'leak', 'heat']) await taps(mara, `/alarm/${site}`, kind);
  const incident = await taps(mara, `/alarm/${site}`, 'other');
  await town.does(town.mara, 'POST /sabotage', { site, statement: 'The lock is cut.' });
  const { text } = await mara.open(incident);
  expect(text).toContain('Fire or heat, leak or gas, break-in and suspected sabotage at Barn');
  expect(text).toContain(
    'Keep everybody away. If there is smoke or fire, get out and call the fire brigade. Gas? Get out. No flames, no switches. Do not touch what is leaking. Do not go in alone. Leave everything as it is. Get to safety. Fire or gas?',
  );
  await kim.send(`${incident}/false-alarm`, { reason: 'A drill.' });
});

test('a plan says what to do and whom to call, and the incident stays at the top of Today until it is closed', async () => {
  const label = `/alarm/${town.place}`;
  const form = `/incidents/plans/${town.place}`;
  expect((await mara.open(form)).text).toContain('Only keepers and stewards');
  const plan = {
    ...fieldsOn((await kim.open(form)).html, form),
    firstStep: 'Close the <red> valve.',
    call: 'Lee',
    [`contacts.${town.lee.id}`]: 'on',
  };
  const refused = await kim.send(form, { ...plan, phone: 'ask Kim' });
  expect([refused.status, refused.html]).toEqual([400, expect.stringContaining('value="Close the &lt;red>')]);
  expect(refused.text).toContain('Enter a phone number in digits');
  await kim.send(form, { ...plan, phone: '+44 (0)20 7946 0123 ext. 212 / 07700 900123' });

  const path = await taps(mara, label, 'leak');
  const opened = await town.head();
  await untilEmailed(path, /email: [^.]*Lee/);
  const { text, html } = await mara.open(path);
  expect(text).toMatch(
    /Leak or gas at East yard.*Do not touch what is leaking.*Close the <red> valve.*Call Lee.*or email: [^.]*Lee/,
  );
  expect(html.match(/tel:[^"]*/g)).toEqual(['tel:112', 'tel:+442079460123', 'tel:07700900123']);
  await taps(kim, label, 'break-in');
  expect((await mara.open(path)).text).toMatch(/what is leaking.*Do not go in alone.*Close the <red> valve/);
  const { tasks } = await town.reads<{ tasks: object[] }>(town.kim, '/my-page');
  expect(tasks[0]).toMatchObject({
    kind: 'incidents',
    urgency: 'alarm',
    title: 'Leak or gas and break-in at East yard',
    href: path,
  });

  await mara.send(`${path}/notes`, { text: 'It smells of diesel.', 'evidence[]': '' });
  await kim.send(`${path}/closure`, { cause: 'A rusty drum.', lost: '40 litres', change: 'Check the drums.' });
  expect((await mara.open(path)).text).toMatch(/A rusty drum.*40 litres.*Check the drums.*It smells of diesel/);
  expect((await kim.open('/')).text).toMatch(/All clear.*Leak or gas and break-in at East yard Closed by Kim/);
  const then = await mara.open(`${path}?asOf=${opened}`);
  expect(then.text).toContain('Close the <red> valve');
  expect(then.text).not.toMatch(/diesel|rusty|Add to the incident/);
  expect((await mara.open(`/record?about=${path.split('/').at(-1)}`)).text).toContain('raised the alarm at East yard');
});

test('a corrected closing note is shown and found, and a form that is out of date overwrites nothing', async () => {
  const path = await taps(mara, '/alarm', 'other');
  await kim.send(`${path}/closure`, { cause: 'A blocked gutter.', lost: 'Two sacks' });
  const form = `${path}/closure/correction`;
  const closed = await town.head();
  expect((await kim.open(path)).html).toContain(`href="${form}"`);
  expect((await mara.open(path)).html).not.toContain(form);
  const fields = fieldsOn((await kim.open(form)).html, form);
  expect(fields).toMatchObject({ cause: 'A blocked gutter.', lost: 'Two sacks' });
  await town.does(town.zara, `PUT ${path}/closure`, { cause: 'A cracked skylight.' });
  const late = await kim.send(form, { ...fields, cause: 'Hail.' });
  expect(late.text).toMatch(/Saved in the meantime.*A cracked skylight.*Hail\./);

  expect((await mara.open(path)).text).toMatch(/^(?!.*gutter).*A cracked skylight\. Corrected by Zara/);
  expect((await kim.open(path)).text).toMatch(
    /Closed by Kim .* A cracked skylight\. .*Corrected by Zara .* Earlier wording, by Kim .* gutter\. Material lost Two/,
  );
  expect((await mara.open('/search?q=skylight')).html).toContain(path);
  expect((await mara.open('/search?q=gutter')).html).not.toContain(path);
  expect((await kim.open(`${path}?asOf=${closed}`)).text).not.toMatch(/skylight|Correct/);
});

test('the author can correct the reason for a false alarm, and an unchanged form records no correction', async () => {
  const path = await taps(mara, '/alarm', 'other');
  await town.does(town.mara, `POST ${path}/false-alarm`, { reason: 'It was steam.\nSorry.' });
  const form = `${path}/false-alarm/correction`;
  expect((await mara.open(path)).html).toContain(`href="${form}"`);
  const fields = fieldsOn((await mara.open(form)).html, form);
  expect(fields).toMatchObject({ reason: 'It was steam.\nSorry.' });
  expect((await mara.send(form, { ...fields, reason: 'It was steam.\r\nSorry.' })).location).toBe(path);
  expect((await mara.open(path)).text).not.toContain('Corrected by');
  expect((await mara.send(form, { ...fields, reason: '' })).status).toBe(400);
  expect((await rana.send(form, { ...fields, reason: 'It was smoke.' })).status).toBe(404);

  await mara.send(form, { ...fields, reason: 'It was fog.' });
  expect((await mara.open(path)).text).toMatch(
    /False alarm.*How it ended Closed by Mara .* It was fog\. Correct this Corrected by Mara .* Earlier wording, by Mara .* It was steam/,
  );
});

test('an alarm from Today asks for its place, and joins the incident there with its notes, tasks and helpers', async () => {
  const there = await taps(kim, `/alarm/${town.place}`, 'leak');
  const path = await taps(mara, '/alarm', 'hurt');
  expect((await mara.open(path)).text).toMatch(/Stay with the injured.*Nobody is on their way yet.*Where is it\?/);
  await mara.send(`${path}/notes`, { text: 'Lee has slipped.' });
  await mara.send(`${path}/tasks/new`, { title: 'Fetch the first-aid box' });
  await kim.send(`${path}/on-my-way`);
  const blank = await mara.send(`${path}/place`, { place: ':new', newPlace: '' });
  expect([blank.status, blank.text]).toEqual([400, expect.stringContaining('Where is it?')]);

  await mara.send(`${path}/place`, { place: ':new', newPlace: 'east yard' });
  expect((await mara.open(path)).location).toBe(there);
  await untilEmailed(there, /email: [^.]*Lee/);
  const { text, html } = await kim.open(there);
  expect(text).toMatch(/Call 112 now.*Injury and leak or gas at East yard.*Close the <red> valve/);
  // Kim set out for the injury, which is no answer to the leak.
  expect(text).toMatch(
    /Nobody has answered the latest alarm Kim.*Fetch the first-aid box.*Lee has slipped.*East yard.*email: [^.]*Lee/,
  );
  expect(html).toContain(`href="${there}/place"`);
  expect((await kim.open('/defence')).text).toContain('One incident is open');

  await kim.send(`${path}/turn-back`);
  expect((await kim.open(there)).text).toMatch(/Nobody is on their way yet.*I can deal with it/);
  await kim.send(`${there}/closure`, { cause: 'Oil on the floor.' });
  expect((await kim.open('/incidents')).text).toContain('No incident is open');
});

test('a photo can be added to an alarm without text, and only members see it, and only its uploader with its GPS position', async () => {
  const path = await taps(mara, '/alarm', 'break-in');
  const jpeg = Buffer.concat([Buffer.from('ffd8', 'hex'), jpegSegment(0xda, 'scan'), Buffer.from('01ffd9', 'hex')]);
  const { hash } = (await town.mara.brings(withPosition(jpeg), 'image/jpeg')).body as { hash: string };
  expect((await mara.send(`${path}/notes`, { text: '', 'evidence[]': hash })).location).toBe(`${path}#known`);

  const picture = `/evidence/${hash}/picture`;
  expect((await kim.open(path)).html).toContain(`<img src="${picture}"`);
  const shown = await kim.open(picture);
  expect([shown.status, shown.html.includes(POSITION)]).toEqual([200, false]);
  expect((await rana.open(picture)).status).toBe(404);

  const files = await Promise.all([mara, kim].map((who) => who.open(`/evidence/${hash}`)));
  expect(files.map(({ status, html }) => [status, html.includes(POSITION)])).toEqual([
    [200, true],
    [200, false],
  ]);
});

test('a facility and its own place share one label and one incident, which a sabotage report joins', async () => {
  await town.does(town.zara, `PUT /facilities/${town.loom}`, { type: 'bioloom', state: 'in-use' });
  const { rows } = await town.reads<{ rows: { key: string; name: string }[] }>(town.kim, '/places');
  const own = rows.find(({ name }) => name === 'Loom')?.key;
  expect((await mara.open(`/facilities/${town.loom}`)).html).toContain(`/incidents/plans?site=${town.loom}`);
  expect((await mara.open('/incidents/plans')).html.match(/opens the alarm for Loom/g)).toHaveLength(1);

  const path = await taps(mara, `/alarm/${own}`, 'break-in');
  expect(await taps(kim, `/alarm/${town.loom}`, 'other')).toBe(path);
  const { location } = await kim.send('/sabotage', { place: town.loom, statement: 'The warp is cut.' });
  expect((await mara.open(`${location}`)).location).toContain(`${path}#report-`);
  expect((await mara.open(path)).text).toContain('The warp is cut.');
});

test('outsiders who scan a label get the emergency number, and learn nothing else', async () => {
  await kim.send('/incidents/emergency-number', { number: '999' });
  const kiln = await town.makes(town.kim, 'POST /places', { name: 'Kiln', party: town.community });
  const path = await taps(mara, `/alarm/${kiln}`, 'heat');
  const passerBy = new Browser(town.service.url);
  // The town is in Portugal, so its own short number may be for an ambulance only.
  expect((await mara.open(path)).html).toContain('href="tel:112">Fire or gas? Call 112');
  for (const outsider of [passerBy, rana]) {
    const { text, html } = await outsider.open(`/alarm/${town.place}`);
    expect(text).toMatch(/Call 999 now.*Only members can raise the alarm/);
    expect(html).not.toMatch(/East yard|valve|7946\s?0123/);
    expect((await outsider.open('/incidents/plans')).text).not.toContain('East yard');
  }
  expect((await rana.open(path)).status).toBe(404);
  expect((await town.reads(town.rana, '/incidents'))['rows']).toEqual([]);
  expect((await town.tries(town.rana, `GET /incidents/plans/${town.place}`)).status).toBe(404);
  const { text } = await town.anybody.reads('/events?types=incidents.emergency-number-set.v1');
  expect(text).toContain('"999"');
});
