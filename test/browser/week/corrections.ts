// Mistakes are mended: a task, an incident's closing note and a statement in a dispute are corrected.
import { expect } from '@jest/globals';
import type { Page } from 'playwright-core';
import { follow, home, sees, submit, takeIn, turnTo, unfold } from '../founders.ts';
import type { Group } from './group.ts';

const CORRECT = /^Correct this$/;

/** The form opens with the present text. */
async function correct(page: Page, label: string, from: string, to: string, link = CORRECT): Promise<void> {
  await follow(page, link);
  expect(await page.getByLabel(label).inputValue()).toBe(from);
  await page.getByLabel(label).fill(to);
  await submit(page, 'Save the correction');
  await sees(page, to);
}

async function readsHistory(page: Page, corrector: string, author: string, earlier: string): Promise<void> {
  expect(await page.getByText(earlier).isVisible()).toBe(false);
  await page.getByText(`Corrected by ${corrector} on`).filter({ visible: true }).click();
  await sees(page, `Earlier wording, by ${author} on`);
  await sees(page, earlier);
}

async function correctTaskAndClosingNote({ zara, mara }: Group): Promise<void> {
  await home(mara);
  await mara.getByRole('link', { name: 'Alarm', exact: true }).click();
  await submit(mara, 'Leak or gas');
  await mara.getByText('Add a task').click();
  await mara.getByLabel('What needs doing?').fill('Shut the blue valve');
  await submit(mara, 'Add task');
  await submit(mara, 'I’ll do it');
  await unfold(mara);
  await correct(mara, 'What needs doing?', 'Shut the blue valve', 'Shut the red valve', /^Correct the task$/);
  await sees(mara, 'You will report by');
  await readsHistory(mara, 'Mara', 'Mara', 'Shut the blue valve');

  await zara.goto(mara.url());
  await follow(zara, 'Close the incident');
  await zara.getByLabel('What caused it?').fill('A split hose.');
  await submit(zara, 'Close the incident');
  await correct(zara, 'What caused it?', 'A split hose.', 'A loose clamp.');

  await mara.reload();
  await sees(mara, 'Closed by Zara');
  await sees(mara, 'Corrected by Zara on');
  await readsHistory(zara, 'Zara', 'Zara', 'A split hose.');
}

async function correctStatement({ zara, oren }: Group): Promise<void> {
  await turnTo(zara, 'Materials');
  await follow(zara, 'Take in a load');
  await takeIn(zara, 'Slate', 60, 'The shed');
  await follow(zara, /60 kg of slate/i);
  await unfold(zara);
  await follow(zara, 'Open a dispute about this lot');
  await zara.getByLabel('What is wrong').fill('Half of it is concrete.');
  await submit(zara, 'Open the dispute');
  await correct(zara, 'Your statement', 'Half of it is concrete.', 'A third of it is concrete.');

  await oren.goto(zara.url());
  await sees(oren, 'A third of it is concrete.');
  // He judges the dispute.
  await readsHistory(oren, 'Zara', 'Zara', 'Half of it is concrete.');
  expect(await oren.getByRole('link', { name: CORRECT }).count()).toBe(0);
}

export async function correctMistakes(group: Group): Promise<void> {
  await correctTaskAndClosingNote(group);
  await correctStatement(group);
}
