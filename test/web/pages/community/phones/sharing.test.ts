// How people come to share a phone, and how they leave it.
import { createECDH, randomBytes, randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { browserOf, signInUrl } from '../../../../support/plain-browser.ts';
import { hiddenFields, newPin, SharedBrowser } from '../../../../support/shared-phone.ts';
import { openTown } from '../../../../support/town-builders.ts';
import type { TestTown } from '../../../../support/town.ts';

let town: TestTown;

beforeAll(async () => {
  town = await openTown();
});
afterAll(() => town.close());

const ownPhoneOf = async (person: string) =>
  SharedBrowser.with(town.url, (await browserOf(town.service, person)).cookie);
const namesOn = async (phone: SharedBrowser) =>
  [
    ...(/class="sharers".*?<\/form>/s.exec((await phone.open('/phone')).html)?.[0] ?? '').matchAll(/<b>(.*?)<\/b>/g),
  ].map(([, name]) => name);

async function shareWith(name: string) {
  const member = await town.member(name);
  return { member, phone: await SharedBrowser.of(town.service, { [town.zara.id]: '1111', [member.id]: '2222' }) };
}

test('somebody who is invited joins on the steward’s phone, and a mistyped PIN wastes nothing', async () => {
  const phone = await ownPhoneOf(town.zara.id);
  const invitation = await phone.open((await phone.send('/invitations')).location ?? '');
  expect(invitation.text).toContain('They are here with me');
  const short = await phone.submit(invitation, '/phone/sharing', newPin('111'));
  expect(short.text).toContain('Choose a PIN : Use 4 to 8 digits.');
  const [path = '', code = ''] = (await phone.submit(short, '/phone/sharing', newPin('1111'))).location!.split('#');
  expect(await phone.reader()).toBe('nobody');

  const differing = await phone.submit(path, path, { name: 'Rosa', code, ...newPin('24682468', '24682469') });
  expect(differing.text).toContain('The two PINs were not the same');
  expect(differing.html).not.toContain('2468246');
  const form = { ...hiddenFields(differing, path), name: 'Rosa', code, ...newPin('2468') };
  await phone.send(path, form);
  const rosa = (await phone.reader())!;
  expect(await namesOn(phone)).toEqual(['Rosa', 'Zara']);

  // Sent again, the form unlocks nothing, sets no other PIN, and gives no browser a plain cookie or a token.
  await phone.lock();
  const head = await town.head();
  const fresh = SharedBrowser.with(town.url, '');
  for (const browser of [phone, fresh])
    for (const pin of ['2468', '9999'])
      await browser.send(path, { ...form, ...newPin(pin), address: 'other@example.org' });
  const acceptance = `POST ${path.replace('join', 'invitations')}/acceptance`;
  const key = hiddenFields(differing, path)['idempotency-key']!;
  await town.refuses('InvitationSpent', town.anybody, acceptance, { name: 'Rosa', code }, { key });
  expect(await town.head()).toBe(head);
  expect([await phone.reader(), fresh.cookie]).toEqual(['nobody', '']);
  expect([(await phone.unlock(rosa, '9999')).status, (await phone.unlock(rosa, '2468')).status]).toEqual([401, 303]);
});

test('a phone that is handed over names the inviter at once, while another browser needs the code', async () => {
  const phone = await ownPhoneOf(town.zara.id);
  const invitation = await phone.open((await phone.send('/invitations')).location ?? '');
  const [path = ''] = (await phone.submit(invitation, '/phone/sharing', newPin('1111'))).location!.split('#');
  expect((await phone.open(path)).html).toMatch(/<h1 data-named(="")?><span data-inviter(="")?>Zara</);
  expect((await SharedBrowser.with(town.url, '').open(path)).html).not.toContain('Zara');
});

test('a signed-in browser offers to share itself wherever somebody else’s link is opened', async () => {
  const phone = await ownPhoneOf(town.iva.id);
  const invitation = await town.makes(town.zara, 'POST /invitations');
  const linkFor = (person: string) => new URL(signInUrl(town.service, person)).pathname;
  for (const path of [`/join/${invitation}`, '/letter', `/return/${town.oren.id}`, linkFor(town.oren.id)])
    expect(hiddenFields(await phone.open(path), '/phone/sharing')['to']).toBe(path);
  expect((await phone.open(linkFor(town.iva.id))).text).not.toMatch(/PIN|Share/);
});

test('the list of votes says "You voted" only to the person who did', async () => {
  const { phone, member } = await shareWith('Caio');
  const measure = { kind: 'grant-role', person: town.iva.id, role: 'keeper' };
  const path = `/proposals/${await town.makes(town.zara, 'POST /proposals', { title: 'Keys', prose: 'Keys', measure })}`;
  await town.does(town.zara, `POST ${path}/submission`);
  for (const step of ['admission', 'freeze']) await town.does(town.oren, `POST ${path}/${step}`);
  await town.passes({ days: 3 });
  await town.does(member, `PUT ${path}/ballot`, { choice: 'no' });
  expect(await town.reads(member, path)).toMatchObject({ privacy: 'secret' });

  for (const list of ['/proposals', '/proposals?all=1']) {
    await phone.unlock(member.id, '2222');
    expect((await phone.open(list)).html).toContain('>You voted</span>');
    await phone.lock();
    expect((await phone.open(list)).text).not.toContain('You voted');
    await phone.unlock(town.zara.id, '1111');
    expect((await phone.open(list)).text).toMatch(/^(?!.*You voted).*Keys/);
  }
});

test('a forgotten PIN is replaced by a link from another device', async () => {
  const { phone, member } = await shareWith('Bea');
  await phone.add(town.service, member.id, '3333');
  expect(await namesOn(phone)).toEqual(['Bea', 'Zara']);
  expect([(await phone.unlock(member.id, '2222')).status, (await phone.unlock(member.id, '3333')).status]).toEqual([
    401, 303,
  ]);
});

test('without another device, a forgotten PIN takes two stewards and the wait', async () => {
  const { phone, member } = await shareWith('Caio');
  const page = `/persons/${member.id}/relinking`;
  await phone.unlock(town.zara.id, '1111');
  const [path = '', code = ''] = (await phone.submit(page, `${page}/here`)).location!.split('#');
  expect((await phone.open(path)).text).toContain('Caio, choose your PIN.');
  const key = randomUUID();
  await phone.submit(path, path, { code, ...newPin('3333'), 'idempotency-key': key });
  await town.refuses('AlreadyLinked', town.anybody, `POST ${page}/claim`, { code }, { key });
  const identity = await phone.reader();
  expect(identity).not.toBe(member.id);
  await town.does(town.oren, `POST ${page}/confirmation`, { identity });
  expect((await phone.unlock(member.id, '3333')).status).toBe(401);
  await town.passes({ days: 7 });
  expect(await namesOn(phone)).toEqual(['Caio', 'Zara']);
  await phone.unlock(member.id, '3333');
  expect(await phone.reader()).toBe(member.id);
});

test('leaving takes the PIN, and the last person needs none any more', async () => {
  const { phone, member } = await shareWith('Dina');
  const tab = await phone.open('/my-page/tokens');
  await phone.lock();
  await phone.send('/sign-out');
  await phone.unlock(member.id, '2222');
  const asked = await phone.submit('/my-page', '/sign-out');
  expect(await namesOn(phone)).toEqual(['Dina', 'Zara']);
  await phone.submit(asked, '/sign-out', { pin: '2222' });
  expect([await namesOn(phone), await phone.reader()]).toEqual([['Zara'], 'nobody']);
  expect((await town.does(member, 'GET /sign-ins')).body).toEqual([]);

  await phone.unlock(town.zara.id, '1111');
  expect((await phone.open('/my-page/next-device')).html).not.toMatch(/phone-bar|PIN/);
  expect(await phone.reader()).toBe(town.zara.id);
  expect((await phone.submit(tab, '/my-page/tokens/end')).status).toBe(401);
});

test('somebody whose guest never came gets their phone back even if a response is lost, and can share it anew', async () => {
  const { id } = town.oren;
  const phone = await SharedBrowser.of(town.service, { [id]: '1111' });
  await SharedBrowser.with(town.url, phone.cookie).unlock(id, '1111');
  await phone.unlock(id, '1111');
  expect([await phone.reader(), await namesOn(phone)]).toEqual([id, []]);
  await phone.send('/phone/sharing', newPin('5555'));
  await phone.add(town.service, town.iva.id, '2222');
  expect(await namesOn(phone)).toEqual(['Iva', 'Oren']);
  expect([(await phone.unlock(id, '1111')).status, (await phone.unlock(id, '5555')).status]).toEqual([401, 303]);
});

test('another device removes its person from the phone, and a corrected name shows there', async () => {
  const { phone, member } = await shareWith('Edu');
  await town.does(member, `PUT /persons/${member.id}/name`, { name: 'Eduardo' });
  expect(await namesOn(phone)).toEqual(['Eduardo', 'Zara']);
  const own = await ownPhoneOf(member.id);
  expect((await own.open('/my-page')).text).toContain('Shared phone');
  await own.send('/my-page/devices/end');
  expect([await namesOn(phone), await phone.reader()]).toEqual([['Zara'], 'nobody']);
});

test('only the owner gets alerts, and nobody takes the phone from them', async () => {
  const { phone, member } = await shareWith('Fia');
  const OWNER = '/my-page/phone/owner';
  const switchOn = async (person: string) => {
    const { signIn } = (await (
      await fetch(`${town.url}/my-page/push`, { headers: { cookie: phone.cookie } })
    ).json()) as { signIn: string };
    const keys = {
      p256dh: createECDH('prime256v1').generateKeys('base64url'),
      auth: randomBytes(16).toString('base64url'),
    };
    return phone.send('/my-page/push', {
      ...keys,
      endpoint: `https://push.example.org/${randomUUID()}`,
      signIn,
      'sent-by': person,
    });
  };
  const own = async (person: string, pin: string, isOwner: boolean) =>
    phone.submit(await phone.send(OWNER, { 'sent-by': person, 'isOwner:boolean': String(isOwner) }), OWNER, { pin });
  const zarasAlerts = async () => (await town.reads(town.zara, '/my-page/push'))['subscriptions'];

  expect((await switchOn(member.id)).status).toBe(403);
  expect((await own(member.id, '2222', true)).text).toContain('already has an owner');
  await phone.unlock(town.zara.id, '1111');
  await switchOn(town.zara.id);
  expect(await zarasAlerts()).toHaveLength(1);
  await own(town.zara.id, '1111', false);
  expect(await zarasAlerts()).toEqual([]);
  await phone.unlock(member.id, '2222');
  await own(member.id, '2222', true);
  expect((await phone.open('/my-page/phone')).text).toContain('It belongs to Fia.');
});

test('a phone holds thirty people, and says so to the next', async () => {
  const people = await Promise.all(Array.from({ length: 30 }, (_, n) => town.applicant(`Picker ${n}`)));
  const phone = await SharedBrowser.of(town.service, Object.fromEntries(people.map(({ id }) => [id, '1234'])));
  expect((await phone.add(town.service, town.iva.id, '1234')).text).toContain('Thirty people already share this phone');
  expect(await namesOn(phone)).toHaveLength(30);
});
