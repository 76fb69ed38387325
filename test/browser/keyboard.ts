// Using a page by keyboard alone. Every control is reached with Tab, so one that is out of the tab order fails the test.
import type { Locator } from 'playwright-core';

const MAX_PRESSES = 200;

async function tabTo(control: Locator): Promise<void> {
  const page = control.page();
  await control.waitFor();
  await page.waitForLoadState();
  const focused = control.and(page.locator(':focus'));
  for (let presses = 0; presses < MAX_PRESSES; presses += 1) {
    if ((await focused.count()) > 0) return;
    await page.keyboard.press('Tab');
  }
  throw new Error(`Tab does not reach ${String(control)}`);
}

export async function press(control: Locator, key = 'Enter'): Promise<void> {
  await tabTo(control);
  await control.press(key);
}

/** Replaces a field's text, or picks the option of a list that starts with it. */
export async function type(control: Locator, text: string): Promise<void> {
  await press(control, 'ControlOrMeta+a');
  await control.page().keyboard.type(text);
}
