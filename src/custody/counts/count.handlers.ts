// Command handlers for stock counts.
import { loadSeconds } from '#community';
import type { Act } from '#kernel';
import { handles, type Load } from '#runtime';
import { loadIntake } from '../lots/intake.ts';
import { lotStream, type LotId } from '../lots/lot.events.ts';
import { occurred } from '../movements/movement.ts';
import { placeFold, placeStream } from '../movements/place.ts';
import { custodyRejections } from '../rejections.ts';
import { ConfirmCountedLot, CountPlace, DismissCountedLot } from './count.commands.ts';
import { countStream } from './count.events.ts';
import { confirming, counting, dismissing, type Line } from './count.ts';
import { lotAsOf, lotBook, type Tally } from './lot-book.ts';
import { countRejections } from './rejections.ts';

function loadLine(id: LotId, tally: Tally, load: Load, act: Act): Line {
  const book = load(lotBook, lotStream(id));
  const { lot } = book;
  if (lot.status === 'absent') throw custodyRejections.NoSuchLot({ lot: id });
  const whenCounted = lotAsOf(lot, book, tally.occurredAt);
  const counter = { ...act, actor: tally.countedBy };
  return {
    tally,
    lot,
    book,
    whenCounted,
    context: { ...counter, ...loadIntake({ ...whenCounted, material: lot.material }, load, counter) },
  };
}

function loadReview({ count, lot }: ConfirmCountedLot, load: Load) {
  const { waiting } = load(lotBook, lotStream(lot));
  if (waiting?.count !== count) throw countRejections.NoDifferenceWaiting();
  return { waiting, seconds: loadSeconds(waiting.countedBy, load) };
}

export const countBindings = [
  handles(counting, [CountPlace], {
    stream: (_, act) => countStream(act.newId()),
    context({ place, lots, occurredAt }, load, act) {
      const count = { count: act.newId(), countedBy: act.actor, occurredAt: act.now, ...occurred(occurredAt, act.now) };
      const lines = lots.map(({ lot, quantity }) => loadLine(lot, { ...count, counted: quantity }, load, act));
      return { place: load(placeFold, placeStream(place)), lines, seconds: loadSeconds(act.actor, load) };
    },
  }),
  handles(confirming, [ConfirmCountedLot], {
    stream: ({ count }) => countStream(count),
    context(command, load, act) {
      const { waiting, seconds } = loadReview(command, load);
      return { seconds, line: loadLine(command.lot, waiting, load, act) };
    },
  }),
  handles(dismissing, [DismissCountedLot], { stream: ({ count }) => countStream(count), context: loadReview }),
];
