// What an incident's page, its printed account and its replay say about who was alerted and who answered.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import type { Recorded } from '#kernel';
import { alertsView } from '#personal/alerts';
import { listAlertings } from '#personal/alerts/alarm-record.ts';
import { tablesAfter } from '../../../../support/memory-tables.ts';
import { browserOf } from '../../../../support/plain-browser.ts';
import { smtpServer, type SmtpServer } from '../../../../support/smtp-server.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { until } from '../../../../support/until.ts';

describe('given two contacts, of whom only Kim has an email address', () => {
  let server: SmtpServer;
  let town: TownWithYard;
  beforeEach(async () => {
    server = await smtpServer();
    town = await openTownWithYard({ argv: ['--mail', `smtp://127.0.0.1:${server.port}?from=town@quay.example`] });
    await town.does(town.kim, 'PUT /my-page/contact', { address: 'kim@quay.example' });
    await town.passes({ seconds: 1 });
    const code = /: ([0-9a-f]{12})$/m.exec(server.taken.at(-1)?.message ?? '')?.[1];
    await town.does(town.kim, 'POST /my-page/contact/confirmation', { code });
    await town.does(town.kim, `POST /incidents/plans/${town.place}`, { contacts: [town.kim.id, town.lee.id] });
  });
  afterEach(async () => {
    await town.close();
    await server.close();
  });

  async function raises(kind: string, site: string | null = town.place): Promise<string> {
    const incident = await town.makes(town.mara, 'POST /incidents', { kind, ...(site && { site }) });
    await town.passes({ minutes: 1 });
    return incident;
  }

  const textOf = async (path: string) => (await (await browserOf(town.service, town.mara.id)).open(path)).text;

  async function readIncident(incident: string, query = '') {
    const [page = '', account = ''] = (await textOf(`/incidents/${incident}${query}`)).split('Account of an incident');
    return { page, account };
  }

  test('the page and the account say that Kim was emailed and that nothing reached Lee', async () => {
    for (const text of Object.values(await readIncident(await raises('leak')))) {
      expect(text).toContain('Alerted by email: Kim.');
      expect(text).toContain('Not reached by phone notification or email: Lee.');
    }
  });

  test('each alarm that reaches her is listed', async () => {
    const incident = await raises('leak');
    await raises('hurt');
    expect((await readIncident(incident)).account.match(/Alerted by email: Kim\./g)).toHaveLength(2);
  });

  test('answers and turning back stay on record in order, and a replay stops at its moment', async () => {
    const incident = await raises('leak');
    await town.does(town.kim, `POST /incidents/${incident}/responders`);
    const answered = await town.head();
    await town.does(town.kim, `POST /incidents/${incident}/responders/withdrawal`);
    const task = await town.makes(town.mara, `POST /incidents/${incident}/tasks`, { title: 'Shut the valve' });
    await town.does(town.lee, `POST /incidents/${incident}/tasks/${task}/taking`, { minutes: 30 });
    await town.does(town.kim, `POST /incidents/${incident}/closure`, { cause: 'Rust.' });
    await town.passes({ minutes: 1 });
    for (const text of Object.values(await readIncident(incident))) {
      expect(text).toMatch(/email: Kim\..*Kim set out.*Kim could not come after all.*Lee took a task\..{0,3}Shut the/);
      expect(text.match(/Alerted by email/g)).toHaveLength(1);
    }
    const { page } = await readIncident(incident, `?asOf=${answered}`);
    expect(page).toMatch(/email: Kim\..*Kim set out/);
    expect(page).not.toContain('could not come');
  });

  test('an incident that joins another brings its answers', async () => {
    const whole = await raises('leak');
    const part = await raises('hurt', null);
    await town.does(town.lee, `POST /incidents/${part}/responders`);
    await town.does(town.mara, `POST /incidents/${part}/location`, { site: town.place });
    expect((await readIncident(whole)).account).toContain('Lee set out for the place.');
  });

  test('more than twenty people are counted instead of named', async () => {
    for (let number = 1; number <= 21; number++) await town.member(`Keeper ${number}`, ['keeper']);
    const { account } = await readIncident(await raises('hurt', null));
    expect(account).toMatch(/Not reached by phone notification or email: 2\d people\./);
  });

  test('the list of undelivered alerts says that it leaves out email', async () => {
    expect(await textOf(`/alerts?subject=${await raises('leak')}`)).toContain('This list leaves out email.');
  });
});

test('where mail is only written to files, an address reaches nobody, so the officers are alerted at once', async () => {
  const town = await openTownWithYard();
  try {
    const directory = join(town.service.data, 'mail');
    const readMail = () =>
      existsSync(directory) ? readdirSync(directory).map((file) => readFileSync(join(directory, file), 'utf8')) : [];
    const findCode = () => /^Subject:.*\b([0-9a-f]{12})\b/m.exec(readMail().join())?.[1];
    await town.does(town.lee, 'PUT /my-page/contact', { address: 'lee@quay.example' });
    await until(() => findCode() !== undefined);
    await town.does(town.lee, 'POST /my-page/contact/confirmation', { code: findCode() });
    await town.does(town.kim, `POST /incidents/plans/${town.place}`, { contacts: [town.lee.id] });
    const browser = await browserOf(town.service, town.kim.id);
    expect((await browser.open(`/incidents/plans/${town.place}`)).html).toMatch(/Lee[^<]*cannot be reached/);
    const incident = await town.makes(town.mara, 'POST /incidents', { kind: 'heat', site: town.place });
    await town.passes({ minutes: 1 });
    expect((await browser.open(`/incidents/${incident}`)).text).toMatch(/or email: Iva, Kim, Lee, Oren and Zara/);
  } finally {
    await town.close();
  }
});

describe('given that no push message reached Kim', () => {
  const about = { kind: 'alarm', subject: 'leak' };
  const deliveries = [{ receiver: 'kim', person: 'kim', cause: 'NoDevice' }];

  function listAfter(...mailings: readonly object[]) {
    const events = [
      { type: 'AlertSent', data: { ...about, alert: 'first', title: 'Yard', deliveries, isLast: true } },
      ...mailings.map((mailing) => ({ type: 'NoticesSent', data: { ...about, notice: 'first', ...mailing } })),
    ].map((event, index) => ({ ...event, position: index + 1, time: index * 1_000 }) as Recorded);
    return listAlertings(tablesAfter(alertsView, events), ['leak']);
  }

  test('an email that was only written to a file has not reached her', () => {
    expect(listAfter({ by: 'file', sent: 1, emailed: ['kim'] })).toMatchObject([
      { how: 'file', persons: ['kim'] },
      { how: 'nothing', persons: ['kim'] },
    ]);
  });

  test('an old log counts its emails, and does not claim that none reached her', () => {
    expect(listAfter({ by: 'smtp', sent: 2 })).toMatchObject([
      { how: 'smtp', persons: [], unnamed: 2 },
      { how: 'noPush', persons: ['kim'] },
    ]);
  });

  test('the batches of one minute are one entry', () => {
    const batches = ['kim', 'lee'].map((person) => ({ by: 'smtp', sent: 1, emailed: [person] }));
    expect(listAfter(...batches)).toMatchObject([{ how: 'smtp', persons: ['kim', 'lee'] }]);
  });
});
