// A protocol that was amended, ended and brought back: what cites it leads to the version that applied.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { keeps, openHall, type Hall } from '../../../../governance/council/hall.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { kg } from '../../../../support/town-builders.ts';

let h: Hall;
let rui: Browser;
let [lot, attempt, offer, sale] = ['', '', '', ''];

beforeAll(async () => {
  h = await openHall();
  const [lead, tin] = [await h.material('Lead'), await h.material('Tin')];
  async function enacts(title: string, measure: object) {
    const proposal = await h.makes(h.mara, 'POST /proposals', { ...(await h.text('members', measure)), title });
    await h.does(h.mara, `POST /proposals/${proposal}/submission`);
    await h.does(h.zara, `POST /proposals/${proposal}/admission`);
    await h.votes(await h.opens(proposal), h.members);
    await h.passes({ days: 2 });
  }
  lot = await h.lot(lead, 400);
  await enacts('Lead stays', keeps('metal', lead));
  await h.tries(h.rana, 'POST /requests', { party: h.meridian, lot, purpose: 'Pipes' });
  await h.tries(h.kim, `POST /lots/${lot}/offers`, { to: h.meridian, passes: 'custody' });
  const occurredAt = h.in({ minutes: 1 });
  await enacts('Tin stays', keeps('metal', tin));
  const to = await h.party('external', 'Alder Metals');
  sale = await h.makes(h.kim, 'POST /sales', { to, lines: [{ lot, quantity: kg(57) }], occurredAt });
  await enacts('End it', { kind: 'repeal-protocol', protocol: 'metal' });
  await enacts('Tin stays again', keeps('metal', tin));
  const first = async (path: string) => (await h.reads<{ rows: { key: string }[] }>(h.rui, path)).rows[0]?.key ?? '';
  [attempt, offer] = [await first('/refused-requests'), await first('/denied-offers')];
  rui = await browserOf(h.service, h.rui.id);
});
afterAll(() => h.close());

async function listLinks(path: string): Promise<string[]> {
  const links = (await rui.open(path)).html.matchAll(/href="(\/protocols\/metal[^"]*)"[^>]*>(.*?)<\/a>/g);
  return [...links].flatMap(([, href = '', label = '']) => (label.includes('Lead stays') ? href : []));
}

test('a breach, a refusal, a blocked offer, the dealer’s page and the record link to the version that applied', async () => {
  const pages = [`/sales/${sale}`, `/refused-requests/${attempt}`, `/denied-offers/${offer}`, `/lots/${lot}`];
  for (const path of [...pages, `/defence/parties/${h.meridian}`, '/record?about=protocol:metal']) {
    const links = [...new Set(await listLinks(path))];
    expect({ path, links }).toEqual({ path, links: [expect.stringContaining('?asOf=')] });
    expect((await rui.open(links[0]!)).html).toMatch(/<h1>(<[^>]*>)*Lead stays/);
  }
});

test('an earlier version says that a later entry changes its figures, and its history stays in the past', async () => {
  const [earlier = ''] = await listLinks(`/sales/${sale}`);
  const { text, html } = await rui.open(earlier);
  expect(text).toMatch(/Later entries change this picture.*Alder Metals/);
  const history = /href="([^"]+)"[^>]*>Show history/.exec(html)?.[1]?.replaceAll('&amp;', '&') ?? '';
  expect((await rui.open(history)).text).toMatch(/^(?!.*Tin stays again).*Lead stays/);
  expect(history).toContain(earlier.slice(earlier.indexOf('asOf=')));
  expect((await rui.open('/protocols/metal')).text).not.toContain('Later entries');
});

test('a refusal by a rule that has changed no longer says that we are keeping it', async () => {
  expect((await rui.open(`/refused-requests/${attempt}`)).text).toMatch(
    /^(?!.*We are keeping).*since ended or changed/,
  );
});

test('the dashboard’s chart marks each span in force, under the title that it began with', async () => {
  const { text } = await rui.open(`/dashboard?from=2147-03-01&to=${h.in({}).slice(0, 10)}`);
  expect(text).toMatch(
    /Lead stays in force from \d+.March to \d+.March Tin stays again in force from \d+.March(?! to)/,
  );
});
