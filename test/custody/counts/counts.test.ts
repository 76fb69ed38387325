// What a count does when others are typed around it, and when it needs a second person.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { materialCustodyView } from '#custody';
import { ConfirmCountedLot, CountPlace, DismissCountedLot } from '#custody/counts/count.commands.ts';
import { sumMaterials } from '#custody/ledger/figures.queries.ts';
import { ledgerView } from '#custody/ledger/ledger.view.ts';
import { after } from '#kernel';
import { refusal } from '../in-memory-town.ts';
import { FIRST_MORNING, kg, Typist, type Slip } from './notebook.ts';

let typist: Typist;
beforeEach(async () => void (typist = await Typist.begin()));

const [MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY] = [0, 1, 2, 3, 4].map((days) =>
  after(FIRST_MORNING, { days }),
) as [string, string, string, string, string];
const types = (kind: Slip['kind'], kilograms: number, at: string) => typist.types({ kind, at }, kilograms);
const lines = () => typist.lines().map(({ outcome, because, booked }) => `${because ?? outcome} ${booked}`);
const reviews = (by: string, count: string, as = ConfirmCountedLot) =>
  typist.town.does(by, as, { count, lot: typist.heap! });
const refused = async (act: Promise<unknown>) => (await refusal(act)).name;

function books(until = FRIDAY): string {
  const period = { from: MONDAY.slice(0, 10), to: until.slice(0, 10) };
  const [[figures] = []] = sumMaterials(typist.town.tables(ledgerView), [period], { material: 'biosilk' });
  return `${figures?.inStock} in stock, ${figures?.lost} lost, ${figures?.found} found`;
}

test('an older count that is typed after a newer one takes the loss from it', async () => {
  await types('load', 100, MONDAY);
  await typist.counts(70, FRIDAY);
  await typist.counts(70, TUESDAY);
  expect([books(TUESDAY), books()]).toEqual(['70 in stock, 30 lost, 0 found', '70 in stock, 30 lost, 0 found']);
  expect(lines()).toEqual(['booked 0', 'booked -30']);
});

test('a count that waits is kept, although a later one of its day is typed', async () => {
  await types('load', 1000, MONDAY);
  const count = await typist.counts(100, TUESDAY);
  await typist.counts(1000, after(TUESDAY, { hours: 8 }));
  await reviews('lea', count);
  expect(books()).toBe('1000 in stock, 900 lost, 900 found');
});

test('a heap begins with its oldest load, whichever was typed first', async () => {
  await types('load', 60, THURSDAY);
  await types('load', 100, MONDAY);
  await typist.counts(90, TUESDAY);
  expect(books()).toBe('150 in stock, 10 lost, 0 found');
});

test('a refused slip says how much is missing, also from an empty heap', async () => {
  await types('load', 100, MONDAY);
  await types('write-off', 80, THURSDAY);
  const { name, details } = await refusal(types('sale', 50, TUESDAY));
  expect([name, details]).toMatchObject(['NotInLotThen', { missing: kg(30), later: { at: THURSDAY } }]);
  await types('write-off', 20, THURSDAY);
  for (const kind of ['sale', 'write-off', 'theft', 'sorting'] as const)
    expect((await refusal(types(kind, 5, FRIDAY))).details).toMatchObject({ missing: kg(5) });
});

describe('a count for the same time', () => {
  beforeEach(async () => void (await types('load', 310, MONDAY)));

  test('replaces a mistyped one, and leaves nothing lost or found', async () => {
    await typist.counts(31, TUESDAY);
    await typist.counts(305, FRIDAY);
    await typist.counts(310, TUESDAY);
    expect([books(TUESDAY), books()]).toEqual(['310 in stock, 0 lost, 0 found', '305 in stock, 5 lost, 0 found']);
    expect(lines()).toEqual(['superseded 0', 'booked -5', 'agrees 0']);
  });

  test('waits for a second person if the earlier one is somebody else’s, and that stands meanwhile', async () => {
    await typist.town.appoint('lea', 'works');
    await typist.counts(290, TUESDAY, 'lea');
    const count = await typist.counts(310, TUESDAY);
    expect([books(), lines()]).toEqual(['290 in stock, 20 lost, 0 found', ['booked -20', 'replaces 0']]);
    expect(await refused(reviews('kaito', count))).toBe('MayNotReviewCount');
    await reviews('lea', count);
    expect(books()).toBe('310 in stock, 0 lost, 0 found');
  });

  test('waits if the earlier one was confirmed, even after it was entered again as it was', async () => {
    await reviews('lea', await typist.counts(900, TUESDAY));
    await typist.counts(900, TUESDAY);
    await typist.counts(310, TUESDAY);
    expect(lines()).toEqual(['superseded 0', 'booked 590', 'replaces 0']);
  });
});

describe('a late entry that makes a difference much larger', () => {
  let count: string;
  beforeEach(async () => {
    await types('load', 1000, MONDAY);
    count = await typist.counts(990, THURSDAY);
  });

  test('is booked, but the count waits for a second person, who cannot dismiss it', async () => {
    await types('load', 600, TUESDAY);
    expect([books(), lines()]).toEqual(['1590 in stock, 10 lost, 0 found', ['grown -10']]);
    expect(await refused(reviews('kaito', count))).toBe('MayNotReviewCount');
    expect(await refused(reviews('lea', count, DismissCountedLot))).toBe('CountStillStands');
    await reviews('lea', count);
    expect([books(), lines()]).toEqual(['990 in stock, 610 lost, 0 found', ['booked -610']]);
  });

  test('needs nobody else once another slip explains it', async () => {
    await types('load', 600, TUESDAY);
    await types('sale', 600, WEDNESDAY);
    await reviews('kaito', count);
    expect([books(), lines()]).toEqual(['990 in stock, 10 lost, 0 found', ['booked -10']]);
  });

  test('holds up the later counts too, until the first is confirmed', async () => {
    await typist.counts(985, FRIDAY);
    await types('load', 600, TUESDAY);
    expect(lines()).toEqual(['grown -10', 'grown -5']);
    await reviews('lea', count);
    expect([books(), lines()]).toEqual(['985 in stock, 615 lost, 0 found', ['booked -610', 'booked -5']]);
  });

  test('is not asked about again once two have confirmed it as a correction', async () => {
    await (
      await types('load', 10, TUESDAY)
    )(700);
    await types('load', 1, TUESDAY);
    expect(lines()).toEqual(['booked -711']);
  });

  test('cannot be made of several small ones, even if the count is entered again in between', async () => {
    await types('load', 300, TUESDAY);
    await typist.counts(990, THURSDAY);
    await types('load', 300, TUESDAY);
    expect(lines()).toEqual(['superseded 0', 'grown -310']);
  });

  test('has its find booked at once if later entries have used that up, and the count is still checked', async () => {
    await types('sale', 900, FRIDAY);
    await types('write-off', 700, TUESDAY);
    expect([books(), lines()]).toEqual(['90 in stock, 0 lost, 690 found', ['grown 690']]);
    expect(await refused(reviews('kaito', count))).toBe('MayNotReviewCount');
  });
});

test('a line that does not fit waits, the rest of its sheet is booked, and its author books it later', async () => {
  const { town } = typist;
  await types('load', 40, MONDAY);
  const other = typist.heap!;
  typist.heap = undefined;
  await types('load', 100, MONDAY);
  await types('write-off', 90, THURSDAY);
  const { place } = town.tables(materialCustodyView).lot.get(other)!;
  const lots = [
    { lot: typist.heap!, quantity: kg(60) },
    { lot: other, quantity: kg(35) },
  ];
  const count = await town.makes('kaito', CountPlace, { place: place!, lots, occurredAt: TUESDAY });
  expect(lines()).toEqual(['does-not-fit 0', 'booked -5']);
  expect((await refusal(reviews('kaito', count))).details).toMatchObject({ missing: kg(30) });
  await types('load', 30, WEDNESDAY);
  await reviews('kaito', count);
  expect(books()).toBe('35 in stock, 45 lost, 0 found');
});

test('a count from before the heap’s first load waits for that load, and a later day’s count does not end it', async () => {
  await types('load', 60, THURSDAY);
  const count = await typist.counts(90, TUESDAY);
  await typist.counts(150, FRIDAY);
  expect(await refused(reviews('kaito', count))).toBe('CountBeforeLot');
  await types('load', 100, MONDAY);
  await reviews('kaito', count);
  expect([books(TUESDAY), books()]).toEqual(['90 in stock, 10 lost, 0 found', '150 in stock, 10 lost, 0 found']);
});
