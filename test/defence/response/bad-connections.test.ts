// An alarm gets through by phone if mail is out, and by email if the push service is. Each catches up when it is back.
import { connect } from 'node:net';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { insteadOfConnecting, openReceivers, type Receivers } from '../../personal/alerts/receivers.ts';
import { withShortWaits } from '../../support/patience.ts';
import { smtpServer, type SmtpServer } from '../../support/smtp-server.ts';
import { openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { until } from '../../support/until.ts';
import { confirmAddress, listEmailed, mailFlags } from './mail.ts';

let town: TownWithYard;
let mail: SmtpServer;
let receivers: Receivers;
let restore: () => void;
let zaras: ReturnType<Receivers['phone']>;

beforeAll(async () => {
  [mail, receivers] = [await smtpServer(), await openReceivers()];
  restore = insteadOfConnecting(() => connect(receivers.port, '127.0.0.1'));
  town = await openTownWithYard({ argv: mailFlags(mail), rules: { token: { days: 365 } } });
  zaras = receivers.phone('zara');
  await confirmAddress(mail, town.kim, 'kim');
  await town.does(town.zara, 'POST /my-page/push', zaras.subscription);
  await town.passes({ seconds: 1 });
});
afterAll(async () => {
  await town.close();
  await Promise.all([mail.close(), receivers.close()]);
  restore();
});

/** Kim has only an address, and Zara only a phone. Oren answers at once, so the alarm goes no further. */
async function raiseAt(name: string, contacts = [town.kim, town.zara]): Promise<string> {
  const site = await town.makes(town.kim, 'POST /places', { name, party: town.community });
  await town.does(town.kim, `POST /incidents/plans/${site}`, { contacts: contacts.map(({ id }) => id) });
  const incident = await town.makes(town.mara, 'POST /incidents', { kind: 'heat', site });
  await town.does(town.oren, `POST /incidents/${incident}/responders`);
  return incident;
}

const countPushes = (name: string) => zaras.shown().filter(({ title }) => String(title).includes(name)).length;

test.each([
  ['hangs', 'Loft', () => (mail.hangs = true), undefined],
  ['fails', 'Kiln', () => (mail.busy = true), undefined],
  // Only the alarm's own email shows that, so the phone rings in the second round.
  ['refuses', 'Silo', () => mail.refusals.set('MAIL', '553 5.7.1 not from you'), { seconds: 15 }],
])(
  'if the mail server %s, a steward’s phone rings in place of the contact’s email',
  async (_, name, breakMail, wait) => {
    breakMail();
    await withShortWaits(async () => {
      await raiseAt(name, [town.kim]);
      if (wait) await town.passes(wait);
      await until(() => countPushes(name) === 1);
    });
    expect(listEmailed(mail, `Alarm: .*${name}`)).toEqual([]);
    [mail.hangs, mail.busy] = [false, false];
    mail.refusals.clear();
    await town.passes({ minutes: 10 });
    await until(() => listEmailed(mail, `Alarm: .*${name}`).length > 0);
    expect(listEmailed(mail, `Alarm: .*${name}`)).toEqual(['kim']);
  },
);

test.each([
  ['hangs', 'Dock', new Promise<number>(() => {}), 2],
  ['fails', 'Weir', 503, 2],
  ['refuses', 'Ramp', 403, 1],
])('if the push service %s, the email arrives, and only a refusal is final', async (_, name, manner, pushes) => {
  receivers.manners.set('zara', manner);
  await raiseAt(name);
  await until(() => listEmailed(mail, `Alarm: .*${name}`).length === 1 && countPushes(name) === 1);
  receivers.manners.clear();
  await town.passes({ minutes: 10 });
  expect(countPushes(name)).toBe(pushes);
});

test('a phone still gets the alarm if the town’s own connection was down for two hours', async () => {
  receivers.manners.set('zara', 'vanishes');
  const incident = await raiseAt('Barn');
  await town.passes({ hours: 2 });
  receivers.forget();
  await town.passes({ minutes: 10 });
  expect(zaras.shown()).toMatchObject([{ path: `/incidents/${incident}` }]);
  expect(Number(receivers.at('zara')[0]?.headers['ttl'])).toBeGreaterThan(21 * 3_600);
});

test('the all-clear of two joined incidents replaces the alarms of both', async () => {
  receivers.forget();
  const whole = await raiseAt('Forge');
  const { place } = await town.reads<{ place: string }>(town.mara, `/incidents/${whole}`);
  const part = await town.makes(town.mara, 'POST /incidents', { kind: 'leak' });
  await town.passes({});
  await town.does(town.mara, `POST /incidents/${part}/location`, { site: place });
  await town.passes({});
  const takeTopics = () => {
    const topics = new Set(receivers.at('zara').map(({ headers }) => headers['topic']));
    receivers.forget();
    return topics;
  };
  const ofAlarms = takeTopics();
  await town.does(town.kim, `POST /incidents/${whole}/closure`, { cause: 'A spark.' });
  await town.passes({});
  expect(new Set(zaras.shown().map(({ tag }) => tag)).size).toBe(1);
  expect([ofAlarms.size, takeTopics()]).toEqual([2, ofAlarms]);
});

test('the push service keeps an alarm for a day, and replaces it with its own all-clear only', async () => {
  receivers.forget();
  const first = await raiseAt('Mill');
  await town.passes({});
  await raiseAt('Quay');
  await town.passes({});
  await town.does(town.kim, `POST /incidents/${first}/closure`, { cause: 'A spark.' });
  await town.passes({});
  const [mill, quay, allClear] = receivers.at('zara').map(({ headers }) => headers);
  expect(mill).toMatchObject({ ttl: '86400', topic: expect.stringMatching(/^[\w-]{32}$/) });
  expect(allClear?.['topic']).toBe(mill?.['topic']);
  expect(quay?.['topic']).not.toBe(mill?.['topic']);
});
