// What each picture in docs/pictures shows, and how to get there in the example.
import type { Page } from 'playwright-core';
import { startRoomVote, type Example } from './room-vote.ts';

export interface Picture {
  /** A name in the example's bar. */
  readonly as: string;
  /** The size in CSS pixels, and the picture's pixels for each of them. */
  readonly screen: { readonly width: number; readonly height: number; readonly scale: number };
  readonly path: string;
  readonly prepare?: (page: Page, example: Example) => Promise<unknown>;
  /** What the picture is for. Without these words in it, the command fails. */
  readonly shows: readonly string[];
  /** Selectors of its first and last part. By default it begins with the page's header. */
  readonly from?: string;
  readonly to: string;
}

/** So tall that no page scrolls, and the tabs at the foot of a phone cover nothing. */
const TALL = 2400;
const PHONE = { width: 390, height: TALL, scale: 2 };
const WIDE = { width: 1280, height: TALL, scale: 1 };
const PROJECTOR = { width: 1280, height: 560, scale: 1 };

const MEMBER = 'Rosa Quispe';
const KEEPER = 'Emre Castellanos';

const follow = (name: string) => (page: Page) => page.getByRole('main').getByRole('link', { name }).first().click();

/** They are taken in this order, in one town. The last two change it. */
export const PICTURES: Readonly<Record<string, Picture>> = {
  dashboard: {
    as: MEMBER,
    screen: WIDE,
    path: '/dashboard?from=2147-01-01&to=2147-12-31',
    shows: ['In 2147 we reclaimed', 'Sales, as entered', 'Protocol status', 'Waste Sovereignty in force from'],
    to: '.custody-chart .under',
  },
  protocol: {
    as: MEMBER,
    screen: WIDE,
    path: '/protocols/waste-sovereignty',
    shows: ['What it says', 'The vote that adopted it', 'Still here', 'Left against it', 'Not covered'],
    from: 'main h1',
    to: '#since-the-vote',
  },
  ballot: {
    as: MEMBER,
    screen: PHONE,
    path: '/proposals',
    async prepare(page) {
      await follow('Copper stays here')(page);
      await page.getByRole('radio', { name: 'Yes' }).check();
    },
    shows: ['If this passes', 'Cast my vote', 'Members can see how you voted'],
    from: 'main h1',
    to: '.yours',
  },
  yard: {
    as: KEEPER,
    screen: PHONE,
    path: '/yard',
    shows: ['Take in', 'Hand over', 'On its way here'],
    to: 'main li:has-text("bioplastic pellets")',
  },
  lot: {
    as: KEEPER,
    screen: PHONE,
    path: '/lots?material=glass-cullet',
    prepare: follow('kg of glass cullet'),
    shows: ['on its way with', 'owned by all of us', 'Source:', 'Who has held it'],
    from: 'main .when',
    to: 'section:has-text("Who has held it")',
  },
  sale: {
    as: KEEPER,
    screen: PHONE,
    path: '/sales',
    // Its latest sale is the breach.
    prepare: (page) => page.getByRole('main').getByRole('link', { name: 'Estuary Recycling' }).nth(1).click(),
    shows: ['Sold to Estuary Recycling', 'Cardboard', 'Total'],
    from: '.headline',
    to: 'section:has-text("Total")',
  },
  alarm: {
    as: MEMBER,
    screen: PHONE,
    path: '/alarm',
    shows: ['One tap raises the alarm', 'Somebody is hurt'],
    to: 'button:has-text("Something else")',
  },
  past: {
    as: MEMBER,
    screen: PHONE,
    path: '/network?at=2147-09-16T13:00',
    prepare: follow('Mycelial network barrier'),
    shows: ['In force until', 'going to any outsider'],
    to: 'section:has-text("Raised by the members")',
  },
  refusal: {
    as: KEEPER,
    screen: PHONE,
    path: '/sales/new',
    async prepare(page) {
      await page.getByLabel('Who gets it?').selectOption({ label: 'Harbour Roofing' });
      await page.getByRole('checkbox', { name: 'Glass cullet' }).first().check();
      await page.getByRole('button', { name: 'Record the sale or gift' }).click();
    },
    shows: ['It stays here', 'Adopted by the members'],
    from: 'main h1',
    to: '[role=alert]',
  },
  room: {
    as: MEMBER,
    screen: PROJECTOR,
    path: '/',
    prepare: async (page, example) => page.goto(`/sessions/${await startRoomVote(example)}/screen`),
    shows: ['A footbridge over the inlet', 'members have voted', 'Scan this to vote'],
    from: '.room-screen',
    to: '.room-screen',
  },
};
