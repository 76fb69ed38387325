// Reminding and sharing. The vote on the truck is open, only Iva has voted, and there is no mail.
import { connect } from 'node:net';
import { expect } from '@jest/globals';
import type { Page } from 'playwright-core';
import { after } from '#kernel';
import { until } from '../../support/until.ts';
import { insteadOfConnecting, openReceivers } from '../../personal/alerts/receivers.ts';
import { follow, openProposal, sees, start, submit, turnTo } from '../founders.ts';
import { pushStandIn } from '../push-stand-in.ts';
import { TRUCK, type Group } from './group.ts';

const REMIND = 'Remind those who have not voted';

const remindButton = (page: Page) => page.getByRole('button', { name: 'Send a reminder' });
const waiting = (page: Page) => page.getByRole('main').getByRole('listitem').allInnerTexts();

/** Returns what the phone's share sheet is given. */
async function shared(page: Page): Promise<string> {
  await page.evaluate('void (navigator.share = async ({ text }) => (window.shared = text))');
  await page.getByRole('link', { name: 'Send it' }).click();
  return page.evaluate<string>('window.shared');
}

async function shareWithoutAlerts({ mara }: Group): Promise<void> {
  const vote = mara.url();
  await follow(mara, REMIND);
  await sees(mara, '3 people have not voted');
  await sees(mara, 'None of them gets emails or alerts. Tell Oren and Zara yourself.');
  expect(await remindButton(mara).count()).toBe(0);
  const [text, link] = (await shared(mara)).split('\n');
  expect(text).toMatch(new RegExp(`^Please vote on “${TRUCK}” by .*\\d\\d:\\d\\d`));
  expect(link).toBe(vote);
}

/** Oren's phone is a receiver on loopback. He switches alerts off again, so that nothing calls out later. */
async function remindByAlert({ zara, oren, mara }: Group): Promise<void> {
  const receivers = await openReceivers();
  const restore = insteadOfConnecting(() => connect(receivers.port, '127.0.0.1'));
  try {
    const phone = receivers.phone('oren');
    const { endpoint, ...keys } = phone.subscription;
    await oren.addInitScript(pushStandIn({ endpoint, keys }));
    await oren.evaluate(`localStorage.permission = 'granted'`);
    await turnTo(oren, 'Oren');
    await submit(oren, 'Switch on alerts');
    await sees(oren, 'Alerts are on for this device.');

    await mara.reload();
    await sees(mara, 'reaches 1 person. Tell Zara yourself.');
    expect((await waiting(mara)).join(' ')).toMatch(/^Mara\s+You Oren\s+Gets reminders Zara\s+Tell them yourself$/);
    await submit(mara, 'Send a reminder');
    await until(() => phone.shown().length > 0);
    expect(phone.shown()).toMatchObject([{ title: `You have not voted yet: ${TRUCK}` }]);

    await openProposal(zara, TRUCK);
    await follow(zara, REMIND);
    await sees(zara, 'Mara sent a reminder today');
    expect(await remindButton(zara).count()).toBe(0);
    await submit(oren, 'Switch off alerts');
  } finally {
    await receivers.close();
    restore();
  }
}

/** A day that is still to come, whatever the clock says. */
async function weekAfterVote(page: Page): Promise<string> {
  const response = await page.request.get(page.url(), { headers: { accept: 'application/json' } });
  const { closesAt } = (await response.json()) as { closesAt: string };
  return after(closesAt, { days: 7 }).slice(0, 'yyyy-mm-dd'.length);
}

async function shareMeeting({ zara }: Group, day: string): Promise<void> {
  await start(zara, 'Call a meeting');
  await zara.getByLabel('What is it called?').fill('Yard meeting');
  await zara.getByLabel('When does it begin?').fill(`${day}T18:30`);
  await zara.getByLabel('Where?').fill('The shed');
  await submit(zara, 'Call the meeting');
  const lines = (await shared(zara)).split('\n');
  expect(lines).toEqual(['Please come to “Yard meeting”.', expect.stringContaining('18:30'), 'The shed', zara.url()]);
}

/** Leaves the vote open, and a meeting called for a week after it closes. */
export async function remindAndShare(group: Group): Promise<void> {
  await openProposal(group.mara, TRUCK);
  const day = await weekAfterVote(group.mara);
  await shareWithoutAlerts(group);
  await remindByAlert(group);
  await shareMeeting(group, day);
}
