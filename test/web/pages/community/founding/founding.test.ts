// From the link that the service prints to a community in force, by browsers alone.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { Browser, fieldsOfLink } from '../../../../support/plain-browser.ts';
import { startTestService, type ServiceHere } from '../../../../support/service.ts';
import { until } from '../../../../support/until.ts';
import { fieldsOn } from '../../../form-fields.ts';

journey();

let here: ServiceHere;
let zara: Browser;
let printed: string;
/** A link that an earlier start printed, and that nobody opened. */
let left: string;

const WORDS = 'What we reclaim is ours to decide on.';
const FOUNDING = {
  name: 'Rivermouth',
  founderName: 'Zara',
  charterText: WORDS,
  'founders:number': '3',
  language: 'en',
  timeZone: 'Europe/Lisbon',
};
const invitationsOn = (html: string): string[] =>
  [...html.matchAll(/data-share="([^"]+)"/g)].map(([, url = '']) => url);
const partsOf = (url: string): { readonly path: string; readonly code: string } => ({
  path: new URL(url).pathname,
  code: new URL(url).hash.slice(1),
});

beforeAll(async () => {
  here = await startTestService();
  left = here.service.foundingUrl();
  // A link contains its expiry in seconds, so a second later the service prints a different one.
  await until(() => here.service.foundingUrl() !== left, 'the next second');
  printed = here.service.foundingUrl();
  zara = new Browser(here.url);
});
afterAll(() => here.close());

test('founding is not offered without the link', async () => {
  const passer = new Browser(here.url);
  expect((await passer.open('/founding')).text).toContain('There is no community here yet');
  expect((await passer.send('/founding', FOUNDING)).status).toBe(401);
});

test('the link signs the first founder in, once', async () => {
  expect(await zara.send('/sign-in', fieldsOfLink(printed))).toMatchObject({ status: 303, location: '/founding' });
  expect((await zara.open('/founding')).text).toContain('Name of the community');
  const again = await new Browser(here.url).send('/sign-in', fieldsOfLink(printed));
  expect([again.status, again.text]).toEqual([410, expect.stringContaining('has already been used')]);
});

test('an incomplete form comes back with what was typed', async () => {
  const { status, html } = await zara.send('/founding', { ...FOUNDING, name: '' });
  expect(status).toBe(400);
  expect(html).toContain('value="Zara"');
  expect(html).toContain('href="#name"');
});

test('a rule that is out of bounds is named beside its field', async () => {
  const form = { ...fieldsOn((await zara.open('/founding')).html, '/founding'), ...FOUNDING, 'small.voting': '0' };
  expect((await zara.send('/founding', form)).text).toContain('Time to vote : Enter 1 or more.');
});

test('founding leads to the other founders’ invitations, and cannot be submitted from another site', async () => {
  expect((await zara.send('/founding', FOUNDING, { 'sec-fetch-site': 'cross-site' })).status).toBe(403);
  const form = {
    ...fieldsOn((await zara.open('/founding')).html, '/founding'),
    ...FOUNDING,
    preset: 'town',
    'town.voting': '5',
  };
  expect(await zara.send('/founding', form)).toMatchObject({ status: 303, location: '/founding' });
  const { text, html } = await zara.open('/founding');
  expect(text).toContain('Rivermouth needs two more founders.');
  expect(invitationsOn(html)).toHaveLength(2);
  expect(invitationsOn((await new Browser(here.url).open('/founding')).html)).toEqual([]);
});

test('the message that carries an invitation says who sends it', async () => {
  const subject = encodeURIComponent('Zara invites you to found Rivermouth');
  expect((await zara.open('/founding')).html).toContain(`mailto:?subject=${subject}`);
});

test('unused founding links stop working once there is a community', async () => {
  expect((await new Browser(here.url).send('/sign-in', fieldsOfLink(left))).status).toBe(410);
});

test('a lost invitation is replaced, and the old one stops working', async () => {
  const [astray = ''] = invitationsOn((await zara.open('/founding')).html);
  const { path, code } = partsOf(astray);
  expect(
    (await zara.send(`/founding/invitations/${path.split('/').at(-1)}/replacement`, { 'lost:boolean': 'true' })).status,
  ).toBe(303);
  expect(invitationsOn((await zara.open('/founding')).html)).not.toContain(astray);
  expect((await new Browser(here.url).send(path, { name: 'Thief', code })).status).toBe(403);
});

test('the community comes into force when the last founder agrees', async () => {
  const names = ['Oren', 'Iva'];
  for (const url of invitationsOn((await zara.open('/founding')).html)) {
    const [{ path, code }, name = ''] = [partsOf(url), names.pop()];
    expect((await zara.open('/founding')).text.includes('Invite the first co-founder')).toBe(name === 'Iva');
    const founder = new Browser(here.url);
    expect((await founder.open(path)).text).toContain(WORDS);
    expect(await founder.send(path, { name, code })).toMatchObject({ status: 303, location: '/founding' });
  }
  expect((await zara.open('/founding')).text).toContain('All three founders are in. Rivermouth has begun.');
  expect(await new Browser(here.url).open('/founding')).toMatchObject({ status: 303, location: '/' });
});

test('the community has the town’s rules, as the founder adjusted them', async () => {
  const { text } = await zara.open('/charter');
  expect(text).toContain('Members have 3 days to read the final text');
  expect(text).toContain('Members have at least 5 days to vote.');
  expect(text).toContain('Members can vote on paper.');
  expect(text).toContain('Any steward can call an emergency meeting');
});

test('the founder has chosen what may be public', async () => {
  expect((await zara.open('/charter')).text).toContain(
    'Totals of material may be published. Outside parties are named only where a protocol or a barrier is about them. Pictures, sound and film may be published',
  );
});

test('Today shows the next steps instead of empty sections', async () => {
  const { text } = await zara.open('/');
  expect(text).toMatch(/Next steps .*Decide what stays here .* Take in your first load .* Invite everybody else/);
  expect(text).not.toMatch(/Elect a keeper|No vote is open|Refused at the gate/);
});

test('the next steps suggest a meeting, until one is called', async () => {
  expect((await zara.open('/')).text).toMatch(/Call your first meeting .* Call a meeting/);
  const form = fieldsOn((await zara.open('/sessions/new')).html, '/sessions');
  const beginsAt = `${new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 10)}T18:00`;
  await zara.send('/sessions', { ...form, title: 'First meeting', place: 'The shed', beginsAt });
  expect((await zara.open('/')).text).toContain('Call your first meeting Done');
});

test('a mistyped address keeps the founder signed in', async () => {
  const { status, text } = await zara.open('/no-such-page');
  expect([status, text]).toEqual([404, expect.stringContaining('Zara')]);
  expect(text).not.toContain('Sign in');
});
