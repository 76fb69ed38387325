// A group of three stewards adds a member by name, and enters her ballots.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { USUAL_PRIVACY } from '#community/charter/privacy.ts';
import { roundsChecked } from '../../../../support/case-file.ts';
import { journey } from '../../../../support/journey.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { differingViews } from '../../../../support/rebuilt.ts';
import { temporaryDirectory } from '../../../../support/temporary.ts';
import { openTown } from '../../../../support/town-builders.ts';
import type { TestTown } from '../../../../support/town.ts';

journey();

const data = temporaryDirectory();
let town: TestTown;
let zara: Browser, oren: Browser, iva: Browser, mara: Browser;
let rosa: string;

beforeAll(async () => {
  const privacy = { ...USUAL_PRIVACY, persons: 'open' };
  const rules = { reading: { seconds: 0 }, voting: { days: 3 }, earlyClose: true, enteredBallots: true, privacy };
  town = await openTown({ data: data.path, rules });
  const of = ({ id }: { id: string }) => browserOf(town.service, id);
  [zara, oren, iva, mara] = [
    await of(town.zara),
    await of(town.oren),
    await of(town.iva),
    await of(await town.member('Mara Lind')),
  ];
});
afterAll(async () => {
  await town.close();
  data.remove();
});

/** Oren submits a proposal. Returns its address. */
async function submitted(text: object = {}): Promise<string> {
  const draft = { title: 'Tea', prose: 'At four.', measure: { kind: 'resolution' }, ...text };
  const at = `/proposals/${await town.makes(town.oren, 'POST /proposals', draft)}`;
  await town.does(town.oren, `POST ${at}/submission`);
  await town.passes({ minutes: 1 });
  return at;
}

async function opened(at: string): Promise<string> {
  for (const step of ['admission', 'freeze']) await town.does(town.zara, `POST ${at}/${step}`);
  await town.passes({ minutes: 1 });
  return at;
}

/** Sends the form behind a button on Today. */
async function taps(browser: Browser, label: string) {
  const forms = (await browser.open('/')).html.split('<form ');
  const form = forms.find((one) => one.split('</form>')[0]?.includes(`>${label}</button>`)) ?? '';
  const fields = [...(form.split('</form>')[0] ?? '').matchAll(/name="([^"]+)" value="([^"]*)"/g)];
  return browser.send(
    /action="([^"]+)"/.exec(form)?.[1] ?? '',
    Object.fromEntries(fields.map(([, name = '', value = '']) => [name, value])),
  );
}

test('only a steward adds by name, and is asked about a name that a member has', async () => {
  expect((await mara.send('/register/persons', { name: 'Rosa' })).status).toBe(403);
  expect((await zara.send('/register/persons', { name: ' ' })).status).toBe(400);
  const taken = await zara.send('/register/persons', { name: 'mara  lind' });
  expect([taken.status, taken.text]).toEqual([
    409,
    expect.stringMatching(/mara lind is somebody else.*You already have Mara Lind/),
  ]);
  const { location } = await zara.send('/register/persons', { name: 'Mara Lind', 'distinct.name0': 'Mara Lind' });
  const rejected = await oren.send(location?.replace(/persons$/, 'rejection') ?? '', { reason: 'It is her.' });
  expect(rejected.location).toBe('/members');
});

test('a member is added by name once both other stewards have tapped Confirm on Today', async () => {
  const form = { name: 'Rosa <b>Quay', 'idempotency-key': 'rosa' };
  const { location } = await zara.send('/register/persons', form);
  expect((await zara.send('/register/persons', form)).location).toBe(location);
  expect((await zara.send('/register/persons', { ...form, name: 'Nils' })).status).not.toBe(303);
  expect((await zara.open('/register/persons')).location).toBe(location);
  await town.refuses('ImportUnderWay', town.iva, 'POST /register/persons', { name: 'Nils' });
  expect((await oren.open('/')).html).toContain('Rosa &lt;b>Quay');

  expect((await taps(oren, 'Confirm')).location).toBe(location);
  expect((await oren.open(location ?? '')).text).toMatch(
    /is waiting to be confirmed as a member.*One more steward has/,
  );
  const page = (await taps(iva, 'Confirm')).location ?? '';
  rosa = page.replace('/members/', '');
  expect((await zara.open(page)).text).toMatch(/They have no sign-in of their own.*Sign them in/);
  await town.does(town.zara, `PUT /persons/${rosa}/name`, { name: 'Rosa' });
  expect((await mara.open('/record')).text).toContain('Rosa was added as a member.');
});

test('the two stewards who did not propose enter her ballot, and the vote runs its full time', async () => {
  const at = await submitted();
  expect((await zara.open(at)).text).not.toContain('unable');
  await opened(at);
  const entry = `${at}/ballot-entries/${rosa}`;
  expect((await zara.open(at)).html).toContain(`href="${entry}"`);
  expect((await oren.open(at)).text).toMatch(/runs its full time.*Iva and Zara can do that\. Rosa Has not voted/);
  expect((await oren.open(entry)).location).toBe(at);
  expect((await oren.send(entry, { choice: 'yes' })).status).toBe(403);
  expect((await zara.open(`${at}/reminders`)).text).toContain('Rosa Two stewards can enter their ballot');

  await zara.send(entry, { choice: 'no' });
  expect((await zara.send(entry, { choice: 'yes' })).location).toBe(`${at}#entered`);
  const before = await town.head();
  for (const other of [zara, oren, mara]) expect((await other.open('/')).text).not.toContain('I heard it too');
  expect((await iva.open('/')).text).toContain('Zara heard Rosa vote “Yes” on “Tea”');
  await taps(iva, 'I heard it too');
  expect((await mara.open(`${at}/ballots`)).text).toContain('Rosa Yes (entered by Zara, confirmed by Iva)');
  expect((await mara.open(`${at}?asOf=${before}`)).text).toContain('It counts once a second steward confirms it');
  expect((await iva.open('/my-page')).text).toContain('Confirmed a member’s ballot');

  for (const voter of [zara, oren, iva, mara]) await voter.send(`${at}/ballot`, { choice: 'yes' });
  await town.refuses('BallotsMissing', town.zara, `POST ${at}/early-close`);
  expect((await zara.open('/')).text).not.toContain('Everybody has voted');
  await town.passes({ days: 4 });
  expect(await town.reads(town.zara, `${at}/recount`)).toMatchObject({
    agrees: true,
    certificate: { yes: 5, entered: 1 },
    recounted: { entered: 1 },
  });
  expect((await mara.open(`${at}/recount`)).text).toContain('1 of them was entered by two stewards');
  expect(await roundsChecked(town.zara, at.replace('/proposals/', ''))).toEqual(['ballots']);
});

test('an entry that nobody confirms does not count', async () => {
  const at = await opened(await submitted());
  await zara.send(`${at}/ballot-entries/${rosa}`, { choice: 'yes' });
  await town.passes({ days: 4 });
  const { certificate } = await town.reads<{ certificate: object }>(town.zara, at);
  expect(certificate).toMatchObject({ yes: 0 });
  expect(certificate).not.toHaveProperty('entered');
  expect((await iva.open('/')).text).not.toContain('I heard it too');
});

test('a ranking is entered on the vote’s own ballot', async () => {
  const options = ['shed', 'garden'].map((option) => ({
    option,
    title: option,
    prose: 'Here.',
    measure: { kind: 'resolution' },
  }));
  const at = await opened(await submitted({ measure: { kind: 'choose-one', method: 'ranked', options } }));
  await zara.send(`${at}/ballot-entries/${rosa}`, { method: 'ranked', 'rank.garden': '1', 'rank.shed': '2' });
  await taps(iva, 'I heard it too');
  expect((await mara.open(at)).text).toMatch(/Rosa 1\. garden 2\. shed.* \(entered by Zara, confirmed by Iva\)/);
});

test('before a secret vote is called, the page says who will be unable to vote', async () => {
  const at = await submitted({ privacy: 'secret' });
  expect((await zara.open(at)).text).toMatch(/Rosa will be unable to cast a ballot\. Nobody can enter a secret/);
  await opened(at);
  await town.refuses('NoEnteredBallots', town.zara, `PUT ${at}/ballot-entries/${rosa}`, { choice: 'yes' });
  expect((await zara.open(`${at}/reminders`)).text).toContain('Rosa Cannot vote this time');
});

test('if one steward proposed and another is the subject, the page says that too few are left', async () => {
  const at = await submitted({
    privacy: 'open',
    measure: { kind: 'grant-role', person: town.iva.id, role: 'auditor' },
  });
  expect((await zara.open(at)).text).toMatch(/Rosa will be unable to cast a ballot\. .* there is only one\./);
  const { text } = await zara.open(await opened(at));
  expect(text).toMatch(/Their ballots cannot be entered\..* there is only one\./);
  expect(text).not.toContain('Enter their ballot');
});

test('stewards who stand for a board, or whom it would replace, are not counted on to enter ballots', async () => {
  const newcomer = await town.member('Nils');
  const board = (people: readonly { id: string }[], terms: object) => {
    const options = people.map(({ id: person }, n) => ({
      option: `c${n}`,
      title: `Candidate ${n}`,
      prose: 'One of us.',
      measure: { kind: 'grant-role', person, role: 'steward' },
    }));
    return { measure: { kind: 'choose-one', method: 'approval', seats: 2, options, ...terms } };
  };
  const others = [newcomer, await town.member('Pia')];
  for (const text of [board([town.zara, town.iva], {}), board(others, { replacesHolders: true })]) {
    const at = await submitted(text);
    expect((await zara.open(at)).text).toMatch(/Rosa will be unable to cast a ballot\. .* there is none\./);
    expect((await zara.open(await opened(at))).text).not.toContain('Enter their ballot');
    await town.refuses('StewardInvolved', town.zara, `PUT ${at}/ballot-entries/${rosa}`, { choice: 'c0' });
  }
});

test('she is not offered for a role, and the form says why', async () => {
  for (const kind of ['election', 'grant-role']) {
    const { text, html } = await zara.open(`/proposals/new?kind=${kind}`);
    expect(text).toMatch(/Mara Lind.*A role needs a sign-in.*Rosa Sign them in/);
    expect(html).not.toMatch(new RegExp(`<(input|option)[^>]*${rosa}`));
  }
  expect((await zara.open('/proposals/new?kind=expel-member')).text).toContain('Rosa');
});

test('without paper votes, neither the letters nor their page promise any', async () => {
  expect((await zara.open('/register/letters')).text).not.toContain('on paper');
  const { location } = await zara.send('/register/letters', { contact: 'Zara' });
  const { text } = await zara.open(location ?? '');
  expect(text).toContain('Your vote in');
  expect(text).not.toContain('on paper');
});

test('the invitation says what two people who share a phone should do', async () => {
  const { location } = await zara.send('/invitations');
  expect((await zara.open(location ?? '')).text).toContain('They are here with me');
});

test('a sign-in leaves her ballot to the stewards in the vote under way, and to her in the next', async () => {
  const at = await opened(await submitted());
  const entry = `${at}/ballot-entries/${rosa}`;
  await zara.send(entry, { choice: 'no' });
  expect((await zara.open(`/persons/${rosa}/relinking`)).text).toContain('Give Rosa a sign-in.');
  const path = `/persons/${rosa}/relinking`;
  const { code } = (await town.does(town.zara, `POST ${path}`)).body;
  const { person: identity } = (await town.does(town.anybody, `POST ${path}/claim`, { code })).body;
  await town.does(town.oren, `POST ${path}/confirmation`, { identity });
  await town.passes({ minutes: 1 });
  expect((await iva.open(at)).html).toContain(`href="${entry}"`);
  await taps(iva, 'I heard it too');
  expect((await mara.open(`${at}/ballots`)).text).toContain('Rosa No (entered by Zara, confirmed by Iva)');

  const next = await opened(await submitted());
  expect((await iva.open(next)).text).not.toContain('Enter their ballot');
  await town.refuses('VoterHasSignIn', town.iva, `PUT ${next}/ballot-entries/${rosa}`, { choice: 'no' });
});

test('nobody can replace the ballot of a member who is expelled and erased during the vote', async () => {
  const ben = await town.member('Ben');
  const expulsion = await opened(await submitted({ measure: { kind: 'expel-member', person: ben.id } }));
  for (const voter of [zara, oren, iva, mara]) await voter.send(`${expulsion}/ballot`, { choice: 'yes' });
  await town.passes({ days: 2 });
  const at = await opened(await submitted());
  await town.does(ben, `PUT ${at}/ballot`, { choice: 'no' });
  await town.passes({ days: 2 });
  expect(await town.reads(town.zara, expulsion)).toMatchObject({ state: 'enacted' });
  await town.does(await town.operator(), 'POST /erasures', { person: ben.id });
  await town.refuses('VoterHasSignIn', town.zara, `PUT ${at}/ballot-entries/${ben.id}`, { choice: 'yes' });
});

test('rebuilt views equal the live ones', async () => {
  await town.passes({ minutes: 1 });
  expect(await differingViews(data.path, ['protocol-status', 'community'])).toEqual([]);
});
