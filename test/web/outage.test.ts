// Pages, JSON and forms while the log is unavailable.
import { randomUUID } from 'node:crypto';
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals';
import { beginOutage } from '../support/outage.ts';
import { browserOf, type Browser } from '../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

const STALE = 'biolithic-stale-since';
const HOUR = 3_600_000;

let town: TownWithYard;
let browser: Browser;
let endOutage = () => {};

beforeAll(async () => {
  town = await openTownWithYard();
  browser = await browserOf(town.service, town.mara.id);
  await town.does(town.kim, `POST /incidents/plans/${town.place}`, { call: 'Kim', phone: '555 0100' });
});
afterEach(() => endOutage());
afterAll(() => town.close());

test.each(['/', '/alarm', '/lots', '/?wall', '/embed/custody', '/nowhere'])(
  '%s says since when it may be out of date, until the log is back',
  async (path) => {
    const time = new Date(town.ago(HOUR)).toLocaleTimeString('en-GB', {
      timeZone: 'Europe/Lisbon',
      timeStyle: 'short',
    });
    endOutage = beginOutage(town.service, { lag: HOUR });
    expect((await browser.open(path)).text).toMatch(
      new RegExp(`may be out of date.*after \\d+ \\w+ at ${time} may be missing`),
    );
    endOutage();
    expect((await browser.open(path)).text).not.toContain('out of date');
  },
);

test('JSON and downloads say so in a header, which no cache may keep', async () => {
  const { headers: before } = await town.does(town.mara, 'GET /lots');
  endOutage = beginOutage(town.service, { lag: HOUR });
  const authorization = `Bearer ${town.mara.token}`;
  for (const path of ['/lots', '/lots.csv', '/events']) {
    const { headers } = await fetch(town.url + path, {
      headers: { authorization, 'if-none-match': before.get('etag')! },
    });
    expect([headers.get(STALE), headers.get('cache-control')]).toEqual([town.ago(HOUR), 'no-store']);
  }
  endOutage();
  expect((await town.does(town.mara, 'GET /lots')).headers.has(STALE)).toBe(false);
});

test('a form submitted during an outage is kept, and can be resent under the same key', async () => {
  const path = `/persons/${town.mara.id}/name`;
  const fields = { name: 'Mara Lind', 'idempotency-key': randomUUID() };
  endOutage = beginOutage(town.service);
  const { status, html, text } = await browser.send(path, fields);
  const foreign = await browser.send(path, fields, { 'sec-fetch-site': 'cross-site' });
  endOutage();

  expect(status).toBe(503);
  expect(text).toMatch(/This is not confirmed yet .* Send the same form again .* Send it again/);
  expect(text).not.toMatch(/Nothing was|did not work/);
  expect(html).toContain('data-follows="none"');
  for (const [name, value] of Object.entries(fields)) expect(html).toContain(`name="${name}" value="${value}"`);
  expect(foreign.text).not.toContain('Send it again');
  expect((await browser.send(path, fields)).status).toBe(303);
});

test.each(['none', 'unknown'] as const)(
  'an alarm without scripts whose outcome is %s says whom to call, and is sent again',
  async (outcome) => {
    const path = `/alarm/${town.place}`;
    const fields = { kind: 'hurt', 'idempotency-key': randomUUID() };
    endOutage = beginOutage(town.service, { outcome });
    const { status, html, text } = await browser.send(path, fields);
    endOutage();

    expect(status).toBe(503);
    for (const part of ['East yard', 'Call 112 now', 'nobody has been told yet', 'Send it again', 'Call Kim, 555 0100'])
      expect(text).toContain(part);
    expect(html).toContain(`action="${path}"`);
    for (const [name, value] of Object.entries(fields)) expect(html).toContain(`name="${name}" value="${value}"`);
    expect((await browser.send(path, fields)).location).toMatch(/^\/incidents\//);
  },
);
