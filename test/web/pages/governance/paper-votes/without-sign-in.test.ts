// Pages say what a member without a sign-in is left out of, and how to change that.
import { afterEach, expect, test } from '@jest/globals';
import { browserOf } from '../../../../support/plain-browser.ts';
import { openSmallGroup, type SmallGroup } from '../../../../support/small-group.ts';

let group: SmallGroup | undefined;
const found = async (rules?: object) => (group = await openSmallGroup(rules));
afterEach(async () => {
  await group?.town.close();
  group = undefined;
});

test('only a steward is offered the way to sign a missing candidate in', async () => {
  const { town, zara, addByName } = await found();
  expect((await zara.open('/proposals/new?kind=election')).text).not.toContain('without a sign-in');
  const [rosa] = await addByName('Rosa');
  const mara = await browserOf(town.service, (await town.member('Mara')).id);
  for (const page of ['/proposals/new?kind=election', '/proposals/new?kind=grant-role', `/members/${rosa}`]) {
    expect((await zara.open(page)).html).toContain(`href="/persons/${rosa}/relinking"`);
    const { text } = await mara.open(page);
    expect(text).toMatch(/Ask a steward to sign them in.* votes that are called after it is confirmed/);
    expect(text).not.toContain('Sign them in');
  }
});

test('where nobody could be a polling officer, the preview says so and no early close is promised', async () => {
  const { town, zara, oren, addByName, draft, submit, callVote } = await found({ canvass: { days: 2 } });
  await addByName('Rosa', 'Nils');
  const at = await draft({ privacy: 'secret' });
  expect((await oren.open(`${at}/preview`)).text).toMatch(/Nils and Rosa will be unable .* needs two officers/);
  await submit(at);
  await callVote(at);
  expect((await zara.open(at)).text).toContain('This vote runs its full time');
  expect((await zara.open(`${at}/new-station`)).text).toMatch(/to enter their count.*Rosa Sign them in/);
  for (const name of ['Mara', 'Pia']) await town.member(name);
  expect((await zara.open(at)).text).not.toMatch(/full time|will be unable/);
});

test('calling a vote warns of an unconfirmed sign-in, and its owner later learns why they cannot vote', async () => {
  const { town, zara, addByName, beginSignIn, draft, submit, callVote } = await found();
  const [rosa = ''] = await addByName('Rosa');
  const confirm = await beginSignIn(rosa);
  const at = await draft({ privacy: 'secret' });
  await submit(at);
  const { text, html } = await zara.open(at);
  expect(text).toContain('The new sign-in of Rosa is not confirmed yet.');
  expect(html).toContain('href="/relinkings"');
  await callVote(at);
  await confirm();
  const hers = await browserOf(town.service, rosa);
  expect((await hers.open(at)).text).toContain('no confirmed sign-in when this vote was called');
});

test('no early close is promised once the ballots could no longer rest before the deadline', async () => {
  const { town, zara, draft, submit, callVote } = await found();
  const at = await draft({ privacy: 'secret' });
  await submit(at);
  await callVote(at);
  expect((await zara.open(at)).text).toContain('close the vote early');
  await town.passes({ hours: 71 });
  expect((await zara.open(at)).text).not.toContain('close the vote early');
});

test('she is not offered as a teller until she has a sign-in', async () => {
  const { town, zara, addByName, beginSignIn, draft, submit } = await found();
  const [rosa = ''] = await addByName('Rosa');
  const at = await draft();
  await submit(at);
  await town.does(town.zara, `POST ${at}/admission`);
  const { location } = await zara.send('/sessions', {
    kind: 'ordinary',
    title: 'Spring meeting',
    place: 'The shed',
    beginsAt: town.in({ days: 4 }).slice(0, 16),
    [`proposals.${at.split('/')[2]}:boolean`]: 'true',
    items: 'Soup',
  });
  await zara.send(`${at}/show-of-hands`, { session: location?.split('/')[2] ?? '', 'hidden.textRevision:number': '1' });
  const { text, html } = await zara.open(`${at}/tellers`);
  expect(text).toMatch(/to enter their count.*Rosa Sign them in/);
  expect(html).not.toContain(`tellers.${rosa}`);
  await (
    await beginSignIn(rosa)
  )();
  expect((await zara.open(`${at}/tellers`)).html).toContain(`tellers.${rosa}`);
});
