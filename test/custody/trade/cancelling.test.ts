// Who can cancel a sale that never happened, and when.
import { beforeEach, expect, test } from '@jest/globals';
import { CHARTER_STREAM, officeKeepingProcess, type CharterEvent } from '#community';
import { MoveLot } from '#custody/heaps/heaps.commands.ts';
import { RegisterPlace } from '#custody/movements/place.commands.ts';
import { CancelSale, ConfirmSaleCorrection, Sell } from '#custody/trade/trade.commands.ts';
import { after } from '#kernel';
import { COMMUNITY, idOf, InMemoryTown, MIDSUMMER, refusal } from '../in-memory-town.ts';

const HOLD_ENDS = after(MIDSUMMER, { hours: 6 });

let town: InMemoryTown;
let lot: string;
let place: string;
let sale: string;

beforeEach(async () => {
  town = await InMemoryTown.found();
  await town.member('lena', 'keeper');
  await town.settle(officeKeepingProcess);
  await town.member('mara');
  const to = await town.party('dealer', 'external');
  await town.remove('dealer-agent', 'dealer');
  lot = await town.lot();
  // A sold lot leaves a registered place, so a hold there no longer covers it.
  place = await town.makes('kaito', RegisterPlace, { name: 'Shed', party: COMMUNITY });
  await town.does('kaito', MoveLot, { lot, place });
  sale = await town.makes('kaito', Sell, { to, lines: [{ lot }] });
});

const cancels = (by: string, sent = {}) => town.makes(by, CancelSale, { sale, reason: 'Wrong buyer' }, sent);
const confirms = (by: string, correction: string) => town.does(by, ConfirmSaleCorrection, { sale, correction });
const holdOnShed = () =>
  town.tell<CharterEvent>(CHARTER_STREAM, {
    type: 'HoldOrdered',
    data: {
      hold: idOf('hold'),
      incident: idOf('fire'),
      place,
      location: 'Shed',
      by: idOf('lena'),
      until: HOLD_ENDS,
    },
  });

test('a sale cannot be cancelled while the place that the lot would return to is on hold', async () => {
  await holdOnShed();
  expect(await refusal(cancels('kaito'))).toMatchObject({ name: 'LotOnHold', details: { lot, until: HOLD_ENDS } });
});

test('a hold that begins before the second person confirms delays the cancellation until it ends', async () => {
  const correction = await cancels('kaito');
  await holdOnShed();
  expect((await refusal(confirms('lena', correction))).name).toBe('LotOnHold');
  town.clock.advanceTo(HOLD_ENDS);
  await confirms('lena', correction);
  expect(town.events('SaleCancelled')).toHaveLength(1);
});

test('only a keeper can ask for it, and not in the name of a party', async () => {
  expect((await refusal(cancels('mara'))).name).toBe('OnlyKeepersCorrectSales');
  expect((await refusal(cancels('kaito', { onBehalfOf: idOf('dealer') }))).name).toBe('InAnotherName');
});

test.each([
  ['the keeper who asked', 'kaito'],
  ['a member without an office', 'mara'],
])('%s cannot confirm it', async (_, by) => {
  expect((await refusal(confirms(by, await cancels('kaito')))).name).toBe('MayNotSecondCorrection');
});
