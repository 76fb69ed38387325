// Under Record, an entry shows its event as `/events` gives it to the same reader.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { addPicture } from '../../../../chronicle/media/pictures.ts';

let town: TownWithYard;
beforeAll(async () => {
  town = await openTownWithYard();
  const path = `/stories/${await town.makes(town.zara, 'POST /stories', { title: '<b>A draft</b> & more' })}`;
  await town.does(town.zara, `PUT ${path}/draft`, { title: 'A long draft', text: 'Glass. '.repeat(1_000) });
  await town.lot(await town.material(), 40);
  await town.decides({ kind: 'resolution' });
  await addPicture(town.url, town.zara, 'A withheld description.');
  await town.passes({});
});
afterAll(() => town.close());

const unescape = (html: string) => html.replaceAll('&quot;', '"').replaceAll('&lt;', '<').replaceAll('&amp;', '&');

function listShownEvents(html: string) {
  return [...html.matchAll(/<dl class="stored-event">(.*?)<\/dl>/gs)].map(([, shown = '']) => {
    const [type, position, stream] = [...shown.matchAll(/<code>(.*?)<\/code>/g)].map(([, text]) => text);
    const data = /<pre[^>]*>(.*)<\/pre>/s.exec(shown)?.[1];
    return { type, position: Number(position), stream, data: data && (JSON.parse(unescape(data)) as object) };
  });
}

test.each(['visitor', 'rana', 'mara', 'zara'] as const)('%s sees the name, position, stream and data', async (name) => {
  const reader = name === 'visitor' ? undefined : town[name];
  const browser = reader ? await browserOf(town.service, reader.id) : new Browser(town.url);
  const shown = listShownEvents((await browser.open('/record')).html).filter(({ data }) => data);
  const headers = reader ? { authorization: `Bearer ${reader.token}` } : {};
  const lines = (await (await fetch(`${town.url}/events`, { headers })).text()).trim().split('\n');
  const sent = new Map(
    lines.map((line) => JSON.parse(line) as Record<string, unknown>).map((one) => [one['position'], one]),
  );
  expect(shown.length).toBeGreaterThan(5);
  for (const one of shown) {
    const { type, position, stream, data } = sent.get(one.position) ?? {};
    expect(one).toEqual({ type, position, stream, data });
  }
});

test('what people wrote stays text, and long data is a download of that one event', async () => {
  const zara = await browserOf(town.service, town.zara.id);
  const { html } = await zara.open('/record');
  expect(html).toContain('&lt;b>A draft');
  expect(html).not.toContain('<b>A draft');
  const [, href = ''] = /href="(\/events\?[^"]+)" download/.exec(html) ?? [];
  const { html: file } = await zara.open(unescape(href));
  expect(JSON.parse(file)).toMatchObject({ data: { title: 'A long draft' } });
});

test('a withheld property is left out, and a steward’s reading of a draft is put on record', async () => {
  const countReads = () =>
    town.service.service.stores.log
      .readAll(0)
      .filter(
        ({ type, data }) => type === 'community.matter-disclosed.v1' && JSON.stringify(data).includes(town.oren.id),
      ).length;
  const oren = await browserOf(town.service, town.oren.id);
  expect(countReads()).toBe(0);
  const shown = listShownEvents((await oren.open('/record')).html);
  expect(countReads()).toBe(1);
  expect(shown.find(({ type }) => type === 'media.medium-described.v1')!.data).not.toHaveProperty('description');
});
