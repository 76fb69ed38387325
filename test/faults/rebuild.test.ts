// After an upgrade the views are rebuilt. Meanwhile alarms go out, pages say why they wait, and forms tell the truth.
import { randomUUID } from 'node:crypto';
import { readdirSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { WebModule } from '#web/web.module.ts';
import { readConfig } from '#app/config.ts';
import { startService, type Service } from '#app/service.ts';
import { ViewSupervisor } from '#engine/runtime/views/view-supervisor.ts';
import { catalogue } from '#registry.ts';
import { SteeredClock } from '../engine/runtime/service.ts';
import { insteadOfConnecting, openReceivers, type Receivers } from '../personal/alerts/receivers.ts';
import { journey } from '../support/journey.ts';
import { Browser, browserOf } from '../support/plain-browser.ts';
import { startTestService } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';

journey();

const files = temporaryDirectory();
const clock = new SteeredClock('2147-07-01T12:00:00.000Z');
const build = ViewSupervisor.prototype['build'];
/** Each lets one pass over the log begin. */
const heldBuilds: (() => void)[] = [];

let receivers: Receivers;
let siren: ReturnType<Receivers['webhook']>;
let phone: ReturnType<Receivers['phone']>;
let reconnect: () => void;
let service: Service;
let town: TestTown;
let iva: Browser;
let shed = '';
let proposal = '';
let incidentPage = '';
let afterVote = '';

async function restartWithout(isChanged: (file: string) => boolean): Promise<void> {
  heldBuilds.shift()?.();
  await service.close();
  const views = join(files.path, 'views');
  for (const file of readdirSync(views).filter(isChanged)) rmSync(join(views, file));
  const flags = ['--port', '0', '--data', files.path, '--log-level', 'silent', '--webhooks', siren.option];
  service = await startService(WebModule, readConfig(flags, {}), undefined, clock);
  town = town.at(service.url);
  iva = Object.assign(new Browser(service.url), { cookie: iva.cookie });
}

async function finishBuilds(): Promise<void> {
  heldBuilds.shift()?.();
  await service.stores.views.settled();
  await service.ready;
}

beforeAll(async () => {
  receivers = await openReceivers();
  reconnect = insteadOfConnecting(() => connect(receivers.port, '127.0.0.1'));
  [siren, phone] = [receivers.webhook('siren', '&only=alarm'), receivers.phone('zara')];
  const before = await startTestService({ data: files.path, clock });
  ({ service } = before);
  town = await TestTown.found(before, { reading: { seconds: 0 }, voting: { days: 1 } });
  const kim = await town.member('Kim', ['keeper']);
  shed = await town.makes(kim, 'POST /places', { name: 'Shed', party: town.community });
  await town.does(kim, `POST /incidents/plans/${shed}`, { contacts: [town.zara.id], firstStep: 'Shut the valve' });
  await town.does(town.zara, 'POST /my-page/push', phone.subscription);
  proposal = await town.proposal('lamps-out', []);
  await town.until(`/proposals/${proposal}`, kim.token, ({ state }) => state === 'voting');
  iva = await browserOf(before, town.iva.id);
  // A short log is projected on the spot, without a build.
  const events = Array.from({ length: 100 }, () =>
    catalogue.encode({ type: 'EmergencyNumberSet', data: { number: '193' } }),
  );
  for (let n = 0; n < 21; n += 1)
    await service.stores.log.append({
      stream: 'emergency-number',
      expected: n === 0 ? 'none' : n * 100 - 1,
      events,
      guards: [],
      commandId: randomUUID(),
      attempt: 0,
      metadata: { actor: kim.id },
    });
  await before.close();
  clock.pass(60_000);
  ViewSupervisor.prototype['build'] = async function (this: ViewSupervisor, ...views) {
    await new Promise<void>((release) => heldBuilds.push(release));
    return build.apply(this, views);
  };
  await restartWithout(() => true);
});

afterAll(async () => {
  ViewSupervisor.prototype['build'] = build;
  for (const release of heldBuilds) release();
  await service.close();
  await receivers.close();
  reconnect();
  files.remove();
});

describe('before any view is built', () => {
  test.each(['/', '/proposals', '/lots', '/dashboard', '/my-page'])(
    '%s shows the progress, offers the alarm and updates itself',
    async (path) => {
      const { status, text, html } = await iva.open(path);
      expect([status, text]).toEqual([503, expect.stringMatching(/not ready yet.*0% is done.*Raise the alarm/)]);
      expect(html).toMatch(/http-equiv="refresh".*progress[.-]/s);
    },
  );

  test('the alarm’s page opens, with the emergency number and a label’s plan, which only members see', async () => {
    expect(await iva.open('/alarm')).toMatchObject({
      status: 200,
      text: expect.stringMatching(/Call 193 now.*What is wrong/),
    });
    expect((await iva.open(`/alarm/${shed}`)).text).toMatch(/Shed.*Shut the valve/);
    expect((await new Browser(service.url).open(`/alarm/${shed}`)).text).not.toMatch(/Shed|valve/);
  });

  test('an alarm reaches its webhook, and whoever raised it is told what to do', async () => {
    incidentPage = (await iva.send(`/alarm/${shed}`, { kind: 'leak' })).location ?? '';
    await until(() => siren.ids().length > 0, 'the webhook');
    expect(siren.verified()).toMatchObject([{ type: 'alarm.raised', data: { kind: 'leak', location: 'Shed' } }]);
    expect((await iva.open(incidentPage)).text).toMatch(/Shed The alarm is raised.*Shut the valve/);
  });

  test('a refused form still gives its own reason, and keeps what was typed', async () => {
    expect(await iva.send(`/alarm/${randomUUID()}`, { kind: 'leak' })).toMatchObject({ status: 422 });
    expect((await iva.send(`/proposals/${proposal}/ballot`, { choice: 'perhaps' })).html).toContain('value="perhaps"');
  });
});

describe('once the first views are built', () => {
  test('the alarm reaches phones', async () => {
    expect(phone.shown()).toEqual([]);
    heldBuilds.shift()?.();
    await until(() => phone.shown().length > 0 && heldBuilds.length > 0, 'the push message');
    expect(phone.shown()).toMatchObject([{ title: expect.stringContaining('Shed') }]);
  });

  test('a ballot is recorded, and the voter is told so', async () => {
    afterVote = (await iva.send(`/proposals/${proposal}/ballot`, { choice: 'yes' })).location ?? '';
    expect(await iva.open(afterVote)).toMatchObject({
      status: 202,
      text: expect.stringContaining('What you sent is saved'),
    });
  });

  test('somebody who joins halfway is told so, and continues afterwards', async () => {
    const { body } = await town.does(town.zara, 'POST /invitations');
    const form = { code: String(body['code']), name: 'Noor', 'idempotency-key': randomUUID() };
    const send = () => new Browser(service.url).send(`/join/${String(body['invitation'])}`, form);
    expect(await send()).toMatchObject({ status: 202, text: expect.stringMatching(/Saved so far.*Continue/) });
    await finishBuilds();
    expect(await send()).toMatchObject({ status: 303 });
  });
});

describe('afterwards', () => {
  test('the same addresses show the vote and the incident, and nobody was alerted twice', async () => {
    expect((await iva.open(afterVote)).text).toMatch(/You voted yes/i);
    expect((await iva.open(incidentPage)).text).toContain('raised the alarm');
    expect([siren.ids().length, phone.shown().length]).toEqual([1, 1]);
  });

  test('if one view changes, only the pages that need it wait', async () => {
    await restartWithout((file) => file.startsWith('material-custody'));
    expect([(await iva.open('/lots')).status, (await iva.open('/polls')).status]).toEqual([503, 200]);
    await finishBuilds();
    expect((await iva.open('/lots')).status).toBe(200);
  });
});
