// A call for help rests on its rally, and so on the emergency vote that ordered it.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { openReceivers, type Receivers } from '../../personal/alerts/receivers.ts';
import { openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { CAST_RULES, LASTING_EMERGENCY } from '../../support/town-with-cast.ts';

let receivers: Receivers;
let chat: ReturnType<Receivers['webhook']>;
let town: TownWithYard;
let rally = '';
let call = '';
let dispute = '';

beforeEach(async () => {
  receivers = await openReceivers();
  chat = receivers.webhook('chat', '&only=call-for-help&endings=yes');
  town = await openTownWithYard({
    rules: {
      ...CAST_RULES,
      voting: { days: 7 },
      emergency: { ...LASTING_EMERGENCY, effect: { days: 14 } },
      disputes: { arbiters: 1, ruling: { days: 30 } },
    },
    argv: ['--webhooks', chat.option],
  });
  const { zara, oren, mara, lee, founders, does, makes } = town;
  await town.elects({ arbiter: [town.kim.id] });
  const measure = { kind: 'mandate-rally', purpose: 'Sandbags', place: 'The dyke', until: town.in({ days: 40 }) };
  rally = await makes(mara, 'POST /proposals', { title: 'Sandbags', prose: 'Now.', measure });
  await does(mara, `POST /proposals/${rally}/submission`);
  await does(oren, `POST /proposals/${rally}/admission`);
  const session = `/sessions/${await makes(zara, 'POST /sessions', { kind: 'emergency', title: 'Flood', place: 'Hall', proposals: [rally] })}`;
  await does(zara, `POST ${session}/opening`);
  for (const one of founders) await does(one, `PUT ${session}/presence`);
  await does(zara, `POST ${session}/votes`, { proposal: rally });
  await town.passes({});
  for (const one of founders) await does(one, `PUT /proposals/${rally}/ballot`, { choice: 'yes' });
  await town.passes({ minutes: 2 });
  const needs = [{ kind: 'hands', what: 'Fill bags', amount: 9 }];
  call = await makes(mara, 'POST /calls-for-help', {
    occasion: 'rally',
    subject: rally,
    title: 'Come',
    where: 'Dyke',
    until: town.in({ days: 25 }),
    needs,
  });
  dispute = await makes(lee, `POST /proposals/${rally}/disputes`, {
    irregularity: 'procedure',
    affected: 3,
    remedy: 'annul',
    reasons: 'The doors were shut.',
  });
});
afterEach(async () => {
  await town.close();
  await receivers.close();
});

async function annul(): Promise<void> {
  await town.passes({ days: 1 });
  await town.does(town.kim, `POST /proposals/${rally}/disputes/${dispute}/opinions`, {
    finding: 'upheld',
    reasons: 'They were.',
  });
  await town.passes({ seconds: 1 });
  expect(await town.reads(town.mara, `/proposals/${rally}`)).toMatchObject({ state: 'annulled' });
}

async function pledge() {
  const { code } = await town.reads<{ code: string }>(town.mara, `/calls-for-help/${call}`);
  return town.tries(town.lee, `POST /help/${call}/${code}/pledges`, {
    need: 1,
    amount: 1,
    dueAt: town.in({ minutes: 30 }),
  });
}

test('annulling the vote ends the call, and those who were called are told', async () => {
  await annul();
  expect(await town.reads(town.mara, `/calls-for-help/${call}`)).toMatchObject({ state: 'ended' });
  expect(await pledge()).toMatchObject({ status: 409 });
  expect(chat.verified().at(-1)).toMatchObject({ type: 'call_for_help.ended', data: { id: call, title: 'Come' } });
});

test('the call goes on if an ordinary vote has ratified the rally', async () => {
  const { page } = await town.decides({ kind: 'ratify-emergency', decision: rally });
  expect(page).toMatchObject({ state: 'enacted' });
  await annul();
  expect(await town.reads(town.mara, `/calls-for-help/${call}`)).toMatchObject({ state: 'open' });
  expect(await pledge()).toMatchObject({ status: 200 });
  expect(chat.verified()).toHaveLength(1);
});
