// The people who go through the week's jobs, each on a phone.
import type { Page } from 'playwright-core';
import type { Duration } from '#kernel';
import type { Pages } from '../../support/browser.ts';

export interface Group {
  /** Zara, Oren and Iva are the founders, so they are stewards and keepers. */
  readonly zara: Page;
  readonly oren: Page;
  readonly iva: Page;
  /** A member without a role. */
  readonly mara: Page;
  readonly browser: Pages;
  passes(duration: Duration): Promise<unknown>;
}

/** Mara's idea, which becomes the proposal that the group goes on with. */
export const TRUCK = 'A new pallet truck';
