// Somebody who seldom uses a shared phone, or has forgotten their PIN, still gets in.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { browserOf, fieldsOfLink } from '../../../../support/plain-browser.ts';
import { newPin, SharedBrowser } from '../../../../support/shared-phone.ts';
import { smtpServer, type SmtpServer } from '../../../../support/smtp-server.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { until } from '../../../../support/until.ts';

let server: SmtpServer;
let town: Awaited<ReturnType<typeof openTown>>;

beforeAll(async () => {
  server = await smtpServer();
  const mail = `smtp://127.0.0.1:${server.port}?from=town@commons.example`;
  town = await openTown({
    argv: ['--mail', mail, '--public-url', 'https://commons.example'],
    rules: { token: { days: 90 } },
  });
});
afterAll(async () => {
  await town.close();
  await server.close();
});

const sharePhone = () => SharedBrowser.of(town.service, { [town.zara.id]: '1111', [town.oren.id]: '2222' });

async function findInLetters(pattern: RegExp): Promise<string> {
  const find = () =>
    server.taken
      .map(({ message }) => pattern.exec(message.replace(/=\r?\n/g, '').replaceAll('=3D', '=')))
      .find(Boolean);
  await until(() => Boolean(find()));
  return find()?.[0] ?? '';
}

test('the PIN page sends a link by email, with which a new PIN is chosen', async () => {
  const address = 'oren@commons.example';
  const oren = await browserOf(town.service, town.oren.id);
  await oren.send('/my-page/contact', { address });
  await oren.send('/my-page/contact/confirmation', { code: await findInLetters(/(?<=my-page#)[0-9a-f]{12}/) });
  const phone = await sharePhone();
  await phone.lock();

  await phone.submit(`/phone/people/${town.oren.id}?to=/charter`, '/sign-in/letters', { address });
  const link = await findInLetters(/https:\/\/\S+\/sign-in\/\S+/);
  expect(link).toContain('?to=%2Fcharter');
  await phone.send('/sign-in', { ...fieldsOfLink(link), ...newPin('3333') });
  await phone.unlock(town.oren.id, '3333');
  expect(await phone.reader()).toBe(town.oren.id);
});

test('an unlock keeps everybody on the phone signed in, each behind their own PIN', async () => {
  const phone = await sharePhone();
  for (let n = 0; n < 3; n += 1) {
    await town.passes({ days: 60 });
    await phone.unlock(town.zara.id, '1111');
  }
  await phone.unlock(town.oren.id, '1111');
  expect(await phone.reader()).toBe('nobody');
  await phone.unlock(town.oren.id, '2222');
  expect(await phone.reader()).toBe(town.oren.id);
});

test('an unlock does not bring back a sign-in that has expired', async () => {
  const phone = await sharePhone();
  await town.passes({ days: 60 });
  await phone.add(town.service, town.iva.id, '4444');
  await town.passes({ days: 40 });
  await phone.unlock(town.iva.id, '4444');
  expect((await phone.open('/phone')).text).not.toMatch(/Zara|Oren/);
});
