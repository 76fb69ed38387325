// An emergency decision refuses a dealer, is disputed and annulled, and is voted again. All pages that cite it agree.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { keeps, type Hall } from '../governance/council/hall.ts';
import { decidesInEmergency, openHallForEmergencies } from '../governance/disputes/emergency.ts';
import { inBrowser, PHONE, signIn } from '../support/browser.ts';
import type { Townsperson } from '../support/person.ts';
import { browserOf } from '../support/plain-browser.ts';
import { follow, propose, sees, submit } from './founders.ts';
import { inspect } from './shared-phone.ts';

const TITLE = 'Copper stays';
const ANNULLED = /annulled/i;
const STILL_STANDS = /We are keeping|the result is correct|[Ee]xpired|Ended on/;

inBrowser('an annulled emergency decision', (browser) => {
  let h: Hall;
  beforeEach(async () => void (h = await openHallForEmergencies()));
  afterEach(() => h.close());

  test('is called annulled on every page that cites it, and on none from before', async () => {
    const phoneOf = async ({ id }: Townsperson) => signIn(await browser.page(PHONE), h.service, id);
    const copper = await h.material('Copper');
    const lot = await h.lot(copper, 400);
    const proposal = await decidesInEmergency(h, TITLE, keeps('copper', copper));
    await h.tries(h.rana, 'POST /requests', { party: h.meridian, lot, purpose: 'Wire' });
    await h.tries(h.kim, `POST /lots/${lot}/offers`, { to: h.meridian, passes: 'custody' });
    await h.passes({});
    const first = async (path: string) => (await h.reads<{ rows: { key: string }[] }>(h.rui, path)).rows[0]?.key;
    const attempt = await first('/refused-requests');
    const ofTheVote = [
      `/proposals/${proposal}`,
      `/proposals/${proposal}/recount`,
      `/refused-requests/${attempt}`,
      '/refused-requests',
      `/denied-offers/${await first('/denied-offers')}`,
      `/defence/parties/${h.meridian}`,
      `/lots/${lot}`,
      `/case-files/refusal/${attempt}`,
      `/case-files/vote/${proposal}`,
    ];
    const ofTheRule = ['/', '/protocols', '/protocols/copper', '/dashboard', '/record?about=protocol:copper'];
    const rui = await phoneOf(h.rui);
    const downloads = await browserOf(h.service, h.rui.id);
    async function read(page: Page, path: string): Promise<string> {
      if (path.startsWith('/case-files')) return (await downloads.open(path)).text;
      await page.goto(h.url + path);
      return (await page.getByRole('main').textContent()) ?? '';
    }
    /** The pages that have the words. Each must name the rule. */
    async function listSaying(words: RegExp, paths: readonly string[]): Promise<string[]> {
      const found = [];
      for (const path of paths) {
        const text = await read(rui, path);
        expect({ path, text }).toEqual({ path, text: expect.stringContaining(TITLE) });
        if (words.test(text)) found.push(path);
      }
      return found;
    }
    const all = [...ofTheVote, ...ofTheRule];
    const wasAnnulled = /(was|is) annulled|\(annulled\)|Annulled/;
    expect(await listSaying(wasAnnulled, all)).toEqual([]);
    expect(await read(rui, `/refused-requests/${attempt}`)).toContain('We are keeping the copper');

    const paper = await browser.page(PHONE);
    await paper.setContent((await downloads.open(`/case-files/vote/${proposal}`)).html);
    await paper.emulateMedia({ media: 'print' });
    const printed = await paper.locator('body').innerText();
    expect(printed.match(/voted yes/g)).toHaveLength(4);
    expect(printed.match(/marked .* as present/g)).toHaveLength(6);
    expect(printed).toMatch(/It needed at least 2\/3.*It ends by itself on.*ends after 30 days unless/s);

    const paz = await phoneOf(h.paz);
    await paz.goto(`${h.url}/proposals/${proposal}`);
    await follow(paz, 'Dispute this vote');
    await paz.getByRole('radio', { name: 'The list of voters was wrong' }).check();
    await paz.getByLabel('What happened?').fill('Noor was ticked, but she was not there.');
    await paz.getByRole('radio', { name: 'Annul the vote' }).check();
    await paz.getByLabel('How many ballots were affected?').fill('1');
    await submit(paz, 'Send my dispute');
    await sees(paz, 'You have not said which voter this is about.');
    await inspect(paz, 'annulled-which-voter');
    await paz.getByLabel('First person').selectOption({ label: 'Noor' });
    await submit(paz, 'Send my dispute');
    const dispute = new URL(paz.url()).pathname;
    expect(await listSaying(wasAnnulled, all)).toEqual([]);
    const before = await h.passes({ days: 4 });

    const { arbiters } = (await h.reads<{ lot: { arbiters: string[] } }>(h.paz, dispute)).lot;
    expect(arbiters).not.toContain(h.noor.id);
    const judge = await phoneOf(h.members.find(({ id }) => id === arbiters[0])!);
    await follow(judge, 'Read the dispute');
    await judge.getByRole('radio', { name: 'Uphold it' }).check();
    await judge.getByLabel('Your reasons').fill('She was at home.');
    await submit(judge, 'Give my opinion');
    await h.passes({ minutes: 1 });
    expect(await listSaying(ANNULLED, all)).toEqual(all);
    expect(await listSaying(/Its vote was annulled/, ofTheRule)).toEqual(
      ofTheRule.filter((path) => path !== '/dashboard'),
    );
    expect(await listSaying(STILL_STANDS, all)).toEqual([]);
    for (const [name, path] of Object.entries({
      count: ofTheVote[1],
      refusal: ofTheVote[2],
      dealer: ofTheVote[5],
      protocol: ofTheRule[2],
      dashboard: ofTheRule[3],
    })) {
      await rui.goto(h.url + path);
      await inspect(rui, `annulled-${name}`);
    }
    const earlier = all
      .filter((path) => !/case-files|^\/$/.test(path))
      .map((path) => `${path}${path.includes('?') ? '&' : '?'}asOf=${before}`);
    expect(await listSaying(wasAnnulled, earlier)).toEqual([]);

    await rui.goto(`${h.url}/proposals/${proposal}`);
    await follow(rui, 'Propose it again');
    const again = await propose(rui);
    await h.does(h.zara, `POST /proposals/${again}/admission`);
    await h.votes(await h.opens(again), h.members);
    await h.passes({ days: 1 });
    expect(await listSaying(ANNULLED, ofTheVote)).toEqual(ofTheVote);
    expect(await read(rui, `/proposals/${proposal}`)).not.toContain('Propose it again');
    expect(await read(rui, `/refused-requests/${attempt}`)).not.toContain('We are keeping');
    expect(await listSaying(ANNULLED, [`/proposals/${again}`, `/proposals/${again}/recount`])).toEqual([]);
  }, 300_000);
});
