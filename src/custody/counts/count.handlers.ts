import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, loadEligibleConfirmers } from '#community';
import { DeciderHandler } from '#http';
import type { Act, Instant } from '#kernel';
import type { Load } from '#runtime';
import { loadIntakeContext } from '../lots/intake.ts';
import { lotStream, type LotId } from '../lot-state/lot.events.ts';
import { loadDailyStock } from '../movements/daily-stock.ts';
import { occurredAtField } from '../movements/movement.ts';
import { placeFold, placeStream } from '../movements/place.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { ConfirmCountedLot, CountPlace, DismissCountedLot } from './count.commands.ts';
import { countStream } from './count.events.ts';
import { countConfirmationDecider, countDismissalDecider, stockCountDecider } from './count.ts';
import type { Line } from './comparing.ts';
import type { StandingCount } from '../lot-state/standing-counts.ts';
import { lotBookFold, type LotBook, type Tally } from '../movements/lot-book.ts';
import { lotAsOf } from './lot-as-of.ts';
import { countRejections } from './rejections.ts';

type FindEarlier = (counts: readonly StandingCount[], book: LotBook) => StandingCount | undefined;

/** While a simulated clock stands still, all is at one time. A count then follows whatever was entered before it. */
const findSameTime =
  (stated: Instant | undefined, now: Instant): FindEarlier =>
  (counts, { changes }) => {
    const earlier = counts.findLast(({ at }) => at === stated);
    const isFollowed =
      earlier && stated === now && changes.some(({ at, order }) => at === now && order > earlier.position);
    return isFollowed ? undefined : earlier;
  };

function loadCountLine(id: LotId, tally: Tally, findEarlier: FindEarlier, load: Load, act: Act): Line {
  const dailyStock = loadDailyStock(id, load(charter, CHARTER_STREAM), load);
  const { book } = dailyStock;
  const { lot } = book;
  if (lot.status === 'absent') throw custodyRejections.NoSuchLot({ lot: id });
  const whenCounted = lotAsOf(lot, book, tally.occurredAt);
  const counter = { ...act, actor: tally.countedBy };
  return {
    tally,
    lot,
    dailyStock,
    whenCounted,
    earlier: findEarlier(lot.counts ?? [], book),
    context: { ...counter, ...loadIntakeContext({ ...whenCounted, material: lot.material }, load, counter) },
  };
}

function loadCountReview({ count, lot }: ConfirmCountedLot, load: Load) {
  const book = load(lotBookFold, lotStream(lot));
  const waiting = book.waiting.find((one) => one.count === count);
  if (!waiting) throw countRejections.NoDifferenceWaiting();
  const isTooOld = waiting.occurredAt < (book.forgottenUpTo ?? '');
  return { waiting, isTooOld, seconds: loadEligibleConfirmers(waiting.countedBy, load) };
}

@CommandHandler(CountPlace)
export class CountPlaceHandler extends DeciderHandler(stockCountDecider, CountPlace, {
  stream: (_, act) => countStream(act.newId()),
  context({ place, lots, occurredAt }, load, act) {
    const stated = occurredAtField(occurredAt, act.now).occurredAt;
    const count = { count: act.newId(), countedBy: act.actor, occurredAt: stated ?? act.now };
    const findEarlier = findSameTime(stated, act.now);
    const lines = lots.map(({ lot, quantity }) =>
      loadCountLine(lot, { ...count, counted: quantity }, findEarlier, load, act),
    );
    return { place: load(placeFold, placeStream(place)), lines, seconds: loadEligibleConfirmers(act.actor, load) };
  },
}) {}

@CommandHandler(ConfirmCountedLot)
export class ConfirmCountedLotHandler extends DeciderHandler(countConfirmationDecider, ConfirmCountedLot, {
  stream: ({ count }) => countStream(count),
  context(command, load, act) {
    const { waiting, seconds } = loadCountReview(command, load);
    const isEarlier = ({ count, at }: StandingCount) =>
      count === waiting.count || (waiting.replaces !== undefined && at === waiting.occurredAt);
    return { seconds, line: loadCountLine(command.lot, waiting, (counts) => counts.findLast(isEarlier), load, act) };
  },
}) {}

@CommandHandler(DismissCountedLot)
export class DismissCountedLotHandler extends DeciderHandler(countDismissalDecider, DismissCountedLot, {
  stream: ({ count }) => countStream(count),
  context: loadCountReview,
}) {}
