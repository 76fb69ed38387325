// In a community founded on the pages, with no arbiters, a member disputes a vote that was lost four to five.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { fieldsOn } from '../web/form-fields.ts';
import { barriers, inBrowser, PHONE, type Pages } from '../support/browser.ts';
import { takeCaseFile, verifyCaseFile } from '../support/case-file.ts';
import { Browser, fieldsOfLink } from '../support/plain-browser.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import { follow, sees, submit } from './founders.ts';

const TITLE = 'Lamps on the quay';
const linksOn = (html: string): URL[] =>
  [...html.matchAll(/data-share="([^"]+)"/g)].map(([, url = '']) => new URL(url));

/** Opens a page and sends one of its forms. Returns where that leads. */
async function fill(who: Browser, page: string, action: string, fields: Record<string, string> = {}): Promise<string> {
  const { location, text } = await who.send(action, { ...fieldsOn((await who.open(page)).html, action), ...fields });
  if (location === null) throw new Error(text);
  return location;
}

/** Three founders, who are the stewards, and six more members. */
async function nineMembers({ url, service }: ServiceHere): Promise<Map<string, Browser>> {
  const zara = new Browser(url);
  const people = new Map([['Zara', zara]]);
  async function join(name: string, link: URL | undefined): Promise<void> {
    const browser = new Browser(url);
    await browser.send(link?.pathname ?? '', { name, code: link?.hash.slice(1) ?? '' });
    people.set(name, browser);
  }
  await zara.send('/sign-in', fieldsOfLink(service.foundingUrl()));
  await fill(zara, '/founding', '/founding', { name: 'Rivermouth', founderName: 'Zara' });
  const [second, third] = linksOn((await zara.open('/founding')).html);
  await join('Oren', second);
  await join('Iva', third);
  const poster = await zara.send('/invitations', { 'several:boolean': 'true' });
  const { html } = await zara.open(poster.location ?? '');
  const link = new URL(`${url}${poster.location?.replace('/invitations', '/join')}${/#[\w-]{43}/.exec(html)?.[0]}`);
  for (const name of ['Ada', 'Bo', 'Cato', 'Dora', 'Emre', 'Mara']) await join(name, link);
  for (const [, admission = ''] of (await zara.open('/members')).html.matchAll(/href="(\/members\/[^"]+\/admission)"/g))
    for (const steward of [zara, people.get('Oren')!]) await steward.send(admission);
  return people;
}

/** Mara proposes, and everybody votes. Returns the proposal's address. */
async function lostFourToFive(here: ServiceHere, people: Map<string, Browser>): Promise<string> {
  const [zara, mara] = [people.get('Zara'), people.get('Mara')] as [Browser, Browser];
  const text = { title: TITLE, prose: 'It is too dark there.' };
  const proposal = (await fill(mara, '/proposals/new?kind=resolution', '/proposals', text)).replace('/preview', '');
  await mara.send(`${proposal}/submission`);
  for (const step of ['admission', 'freeze']) await fill(zara, proposal, `${proposal}/${step}`);
  for (const [n, voter] of [...people.values()].entries())
    await voter.send(`${proposal}/ballot`, { choice: n < 5 ? 'no' : 'yes' });
  await here.passTime('2147-03-05T09:00:00.000Z');
  return proposal;
}

/** Carries somebody's sign-in over to a phone. */
async function phoneOf(browser: Pages, { url }: ServiceHere, who: Browser | undefined) {
  const page = await browser.page(PHONE);
  const [name = '', value = ''] = who?.cookie.split('=') ?? [];
  await page.context().addCookies([{ name, value, url }]);
  await page.goto(url);
  return page;
}

inBrowser('disputing a vote', (browser) => {
  let here: ServiceHere;
  let downloads: TemporaryDirectory;
  beforeAll(async () => {
    downloads = temporaryDirectory();
    here = await startTestService({ argv: ['--clock', 'simulated'] });
    await here.passTime('2147-03-01T09:00:00.000Z');
  });
  afterAll(() => {
    downloads.remove();
    return here.close();
  });

  test('a member disputes a 4 to 5 vote, the stewards rule, and its file verifies with the service stopped', async () => {
    const people = await nineMembers(here);
    const proposal = await lostFourToFive(here, people);

    const mara = await phoneOf(browser, here, people.get('Mara'));
    await mara.goto(here.url + proposal);
    await follow(mara, 'Dispute this vote');
    await sees(mara, 'No arbiter is available, so the judges are drawn at random from the uninvolved stewards');
    await mara.getByRole('radio', { name: 'Voters were pressured or bribed' }).check();
    await mara.getByLabel('What happened?').fill('Bo was told that he would lose his stall.');
    await mara.getByRole('radio', { name: 'Annul the vote' }).check();
    await mara.getByLabel('How many ballots were affected?').fill('1');
    await submit(mara, 'Send my dispute');
    await sees(mara, 'the ballots match what was announced');
    const dispute = new URL(mara.url()).pathname;

    await fill(people.get('Zara') as Browser, dispute, `${dispute}/opinions`, {
      finding: 'upheld',
      reasons: 'I heard it.',
    });
    const oren = await phoneOf(browser, here, people.get('Oren'));
    await follow(oren, 'Read the dispute');
    expect(await barriers(oren)).toEqual([]);
    await oren.getByRole('radio', { name: 'Uphold it' }).check();
    await oren.getByLabel('Your reasons').fill('Bo confirms it, and one ballot decided the vote.');
    await submit(oren, 'Give my opinion');

    await mara.reload();
    await sees(mara, 'the complaint was upheld');
    await sees(mara, 'The vote is annulled.');
    const { text } = await (people.get('Mara') as Browser).open(proposal);
    expect(text).toContain('this count no longer stands');
    expect(text).toContain('Propose it again');

    await mara.locator('.headline summary').click();
    await follow(mara, 'Take it to a mediator');
    const file = await takeCaseFile(mara, downloads.path);
    // Open pages would report the lost connection as an error.
    await Promise.all([mara.close(), oren.close()]);
    await here.close();
    const { code, stdout } = await verifyCaseFile(file);
    expect([code, stdout]).toEqual([0, expect.stringContaining('The file is genuine.')]);
    expect(stdout).toMatch(/“Voters were pressured or bribed”[^]*I heard it[^]*was upheld.*The vote is annulled/);
  });
});
