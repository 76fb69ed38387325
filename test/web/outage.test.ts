// Forms that are sent while the log cannot be written.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { LogUnavailable } from '#event-log';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';
import { browserOf } from '../support/plain-browser.ts';

let town: TestTown;

beforeAll(async () => {
  town = await openTown();
});
afterAll(() => town.close());

test('a form submitted during an outage is kept, and can be resent under the same key', async () => {
  const { service } = town;
  const mara = await town.member('Mara');
  const browser = await browserOf(service, mara.id);
  const path = `/persons/${mara.id}/name`;
  const fields = { name: 'Mara Lind', 'idempotency-key': randomUUID() };

  const { log } = service.service.stores;
  const append = log.append.bind(log);
  log.append = () => Promise.reject(new LogUnavailable('the disk is full', 'none'));
  const { status, html, text } = await browser.send(path, fields);
  const foreign = await browser.send(path, fields, { 'sec-fetch-site': 'cross-site' });
  log.append = append;

  expect(status).toBe(503);
  expect(text).toContain('Send it again');
  for (const [name, value] of Object.entries(fields)) expect(html).toContain(`name="${name}" value="${value}"`);
  expect(foreign.text).not.toContain('Send it again');
  expect((await browser.send(path, fields)).status).toBe(303);
});
