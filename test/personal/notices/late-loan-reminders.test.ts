// Reminders of a loan whose time has passed, as when an upgrade finds the loan in the log, or it is entered late.
import { expect, test } from '@jest/globals';
import { communityView } from '#community';
import { loansView, materialCustodyView } from '#custody';
import { AcceptOffer, OfferCustody } from '#custody/lots/lot.commands.ts';
import { after, msOf } from '#kernel';
import { addressNotice, noticesProcess, type NoticeTables, type PendingNotice } from '#personal/notices';
import { obligationChangesOf } from '#runtime';
import { idOf, InMemoryTown, MIDSUMMER } from '../../custody/in-memory-town.ts';
import { recorded } from '../../support/given.ts';

const mara = idOf('mara');

function scheduledAt(time: string, returnBy: string) {
  const accepted = { type: 'OfferAccepted', data: { to: mara, loan: { returnBy } }, time: msOf(time) };
  return recorded([accepted]).flatMap((event) => obligationChangesOf(noticesProcess, event).opened);
}

test('an upgrade sends an open loan only the reminder that fits, and none if it has been overdue for long', async () => {
  const town = await InMemoryTown.found();
  await town.member('mara');
  const lot = await town.lot();
  const terms = { lot, to: mara, passes: 'custody', loan: { until: '2147-06-30' } } as const;
  const transfer = await town.makes('kaito', OfferCustody, terms);
  await town.does('mara', AcceptOffer, { lot, transfer, location: 'At home' });
  const loans = town.tables(loansView);
  const tables = { community: town.tables(communityView), custody: town.tables(materialCustodyView), loans };
  const returnBy = loans.loan.get(lot)?.returnBy ?? '';
  const sentAt = (now: string) =>
    scheduledAt(MIDSUMMER, returnBy)
      .filter(({ due = now }) => due <= now)
      .flatMap(({ data }) => addressNotice(data as PendingNotice, tables as NoticeTables, now) ?? [])
      .map(({ facts }) => (facts.isOverdue ? 'overdue' : 'due'));

  expect(sentAt('2147-06-25T12:00:00.000Z')).toEqual([]);
  expect(sentAt('2147-06-30T12:00:00.000Z')).toEqual(['due']);
  expect(sentAt(after(returnBy, { days: 2 }))).toEqual(['overdue']);
  expect(sentAt(after(returnBy, { days: 30 }))).toEqual([]);
});

test('a loan that is entered after its day waits for the next morning, so that its return can be entered first', () => {
  expect(scheduledAt('2147-07-10T15:00:00.000Z', '2147-07-01T00:00:00.000Z')).toMatchObject([
    { due: '2147-07-11T09:00:00.000Z' },
  ]);
});
