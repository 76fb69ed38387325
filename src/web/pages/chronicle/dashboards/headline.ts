// The sentence that sums up a period.
import { listInForce } from '#governance';
import type { Quantity } from '#kernel';
import type { Sentence } from '#messages';
import { describeExactAmount } from '#web/kit/amount.tsx';
import { materialInWords } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';
import {
  hasBegun,
  leavesOutUnits,
  showsLosses,
  sumInAllUnits,
  sumLeaving,
  findTimeSoFar,
  isSamePeriod,
  listNotableReceived,
  type CustodyShown,
  type Dashboard,
} from '#chronicle/dashboards';
import type { Outcome } from './texts.ts';
import { findNamedPeriod } from './named-periods.ts';
import { dayIn, formatPeriod, isWhole } from './time-axis.tsx';
import { formatShare } from './wording.ts';

function describeWhen(visit: Visit, dashboard: Dashboard, isLasting: boolean): string {
  const { when } = visit.words.dashboards.headline;
  const period = formatPeriod(visit, dashboard);
  if (isWhole(dashboard, 'year')) return when.year({ year: period });
  if (!isLasting && isSamePeriod(dashboard, findTimeSoFar(dashboard))) return when.soFar;
  const name = !isLasting && findNamedPeriod(dashboard, dashboard.today);
  if (name) return when[name];
  if (isWhole(dashboard, 'month')) return when.month({ month: period });
  return dashboard.from === dashboard.to ? when.day({ day: period }) : when.days({ period });
}

/** A headline has room to spell out `tonnes`. */
function spellOut(visit: Visit, quantity: Quantity): string {
  const tonnes = Number(quantity.amount) / 1000;
  if (quantity.unit !== 'KGM' || tonnes < 10) return visit.formatQuantity(quantity);
  return visit.words.units.TNE({ amount: visit.say.decimal(tonnes), isPlural: true });
}

const countInForce = (dashboard: Dashboard): number =>
  dashboard.protocols.filter(
    (one) => one.kind === 'protocol' && listInForce(one).some(({ start }) => dayIn(dashboard, start) <= dashboard.to),
  ).length;

const spellOutAll = (visit: Visit, amounts: readonly Quantity[]): string | undefined =>
  visit.say.list(amounts.map((one) => spellOut(visit, one))) || undefined;

/** How a sentence on the intake ends: with the share that stayed, or with what the reader may know instead. */
function describeOutcome(visit: Visit, custody: CustodyShown): { outcome: Outcome; figure: string } {
  const { keptHere } = custody;
  const isByWeight = leavesOutUnits(custody);
  if (keptHere !== null) return { outcome: isByWeight ? 'keptWeight' : 'kept', figure: formatShare(visit, keptHere) };
  const hasLostStock = showsLosses(custody) && Number(sumLeaving(custody)) > 0;
  if (hasLostStock && !isByWeight) return { outcome: 'moreLeft', figure: '' };
  const passedOn = spellOutAll(visit, sumInAllUnits(custody, 'passedOn'));
  return { outcome: passedOn ? 'passedOn' : 'none', figure: passedOn ?? '' };
}

/** What came in and what became of it, for the dashboard's headline and the wall's. */
export function summariseIntake(visit: Visit, custody: CustodyShown) {
  return {
    amount: spellOutAll(visit, custody.intake),
    received: spellOutAll(visit, listNotableReceived(custody)),
    ...describeOutcome(visit, custody),
  };
}

/**
 * `In 2147 we reclaimed 1,382 tonnes and kept 89% here.` A reader who may not see that is told of the protocols.
 * @param isLasting for a text that is read years later, and so must not say "last quarter"
 */
export function describeCustody(visit: Visit, dashboard: Dashboard, isLasting = false): Sentence {
  const { headline } = visit.words.dashboards;
  const { custody, material } = dashboard;
  if (!hasBegun(dashboard)) return [formatPeriod(visit, dashboard)];
  const when = describeWhen(visit, dashboard, isLasting);
  if (!custody) return headline.protocols({ when, count: countInForce(dashboard) });
  const name = material === null ? undefined : materialInWords(visit, material);
  const summary = summariseIntake(visit, custody);
  const [things, ...others] = custody.intake;
  if (name === undefined || things?.unit !== 'H87' || others.length > 0)
    return headline.reclaimed({ when, material: name, ...summary });
  return headline.reclaimed({
    when,
    material: undefined,
    ...summary,
    amount: describeExactAmount(visit, things, name),
  });
}
