// Skip ahead, in a new community with a simulated clock.
import { afterEach, expect, test } from '@jest/globals';
import { Browser } from '../../support/plain-browser.ts';
import { startTestService } from '../../support/service.ts';
import { SharedBrowser } from '../../support/shared-phone.ts';
import { openSmallGroup, type SmallGroup } from '../../support/small-group.ts';

let group: SmallGroup | undefined;
const found = async (rules?: object) => (group = await openSmallGroup(rules));
afterEach(async () => {
  await group?.town.close();
  group = undefined;
});

const SKIP = '/example/skip';

test('a member skips ahead until an election has taken effect', async () => {
  const { town, zara, addByName, beginSignIn, draft, submit, callVote } = await found();
  const [rosa = ''] = await addByName('Rosa');
  await (
    await beginSignIn(rosa)
  )();
  const at = await draft({ measure: { kind: 'grant-role', person: rosa, role: 'steward' }, privacy: 'secret' });
  await submit(at);
  await callVote(at);
  for (const voter of [town.zara, town.oren, town.iva]) await town.does(voter, `PUT ${at}/ballot`, { choice: 'yes' });
  expect((await zara.open(at)).text).toContain('Skip ahead');
  const taps = await Promise.all([zara.send(SKIP), zara.send(SKIP)]);
  expect(taps.map(({ location }) => location)).toContain(at);
  expect(taps.filter(({ status }) => status >= 400)).toEqual([]);
  await zara.send(SKIP);
  expect((await zara.open(`/members/${rosa}`)).text).toContain('Rosa is a member and a steward');
});

test('with nothing to skip to, the page says so', async () => {
  const { zara } = await found();
  expect((await zara.send(SKIP, { about: 'nonsense' })).text).toContain('There is nothing to skip to.');
});

test('a member skips the wait for added names, but neither a visitor nor another site can', async () => {
  const { town, zara, addByName } = await found({ objections: { days: 3 } });
  await addByName('Rosa', 'Nils');
  const visitor = new Browser(town.service.url);
  expect((await visitor.open('/')).text).not.toContain('Skip ahead');
  expect((await visitor.send(SKIP)).status).toBe(403);
  expect((await zara.send(SKIP, {}, { 'sec-fetch-site': 'cross-site' })).status).toBe(403);
  expect((await zara.open('/members')).text).not.toContain('Rosa');
  expect((await zara.send(SKIP)).location).toBe('/members');
  expect((await zara.open('/members')).text).toContain('Rosa');
});

test('a shared browser stays unlocked for whoever skips ahead', async () => {
  const { town, addByName } = await found({ objections: { days: 7 } });
  await addByName('Rosa');
  const phone = await SharedBrowser.of(town.service, { [town.zara.id]: '1111', [town.oren.id]: '2222' });
  expect((await phone.send(SKIP, { 'sent-by': town.oren.id })).location).toBe('/members');
  expect(await phone.reader()).toBe(town.oren.id);
});

test('a real clock cannot be moved', async () => {
  const service = await startTestService();
  const { status } = await new Browser(service.url).send(SKIP).finally(() => service.close());
  expect(status).toBe(404);
});
