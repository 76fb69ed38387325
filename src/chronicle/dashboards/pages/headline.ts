// The sentence that sums up a period.
import { addAmounts, UNITS, type Quantity } from '#kernel';
import type { Sentence } from '#messages';
import type { Visit } from '#web/visit.ts';
import type { CustodyShown, Dashboard } from '../index.ts';
import { findNamedPeriod } from './named-periods.ts';
import { dayIn, formatPeriod, isWhole } from './time-axis.tsx';
import { formatShare } from './wording.ts';

/** What was taken in, for each unit that has any. Kilograms come first. */
export const sumIntake = ({ materials }: CustodyShown): Quantity[] =>
  UNITS.map((unit) => ({
    unit,
    amount: materials.reduce((sum, one) => (one.unit === unit ? addAmounts(sum, one.takenIn) : sum), '0'),
  })).filter(({ amount }) => Number(amount) > 0);

function describeWhen(visit: Visit, dashboard: Dashboard): string {
  const { when } = visit.words.dashboards.headline;
  const period = formatPeriod(visit, dashboard);
  if (isWhole(dashboard, 'year')) return when.year({ year: period });
  const name = findNamedPeriod(dashboard, dashboard.today);
  if (name) return when[name];
  if (isWhole(dashboard, 'month')) return when.month({ month: period });
  return dashboard.from === dashboard.to ? when.day({ day: period }) : when.days({ period });
}

/** A headline has room to spell out `tonnes`. */
export function spellOut(visit: Visit, quantity: Quantity): string {
  const tonnes = Number(quantity.amount) / 1000;
  if (quantity.unit !== 'KGM' || tonnes < 10) return visit.formatQuantity(quantity);
  return visit.words.units.TNE({ amount: visit.say.decimal(tonnes), isPlural: true });
}

const countInForce = (dashboard: Dashboard): number =>
  dashboard.protocols.filter(
    ({ kind, phases }) =>
      kind === 'protocol' &&
      phases.some((phase) => phase.kind === 'in-force' && dayIn(dashboard, phase.start) <= dashboard.to),
  ).length;

/** `In 2147 we reclaimed 1,382 tonnes and kept 89% here.` A reader who may not see that is told of the protocols. */
export function describeCustody(visit: Visit, dashboard: Dashboard): Sentence {
  const { headline } = visit.words.dashboards;
  const { custody } = dashboard;
  const when = describeWhen(visit, dashboard);
  if (!custody) return headline.protocols({ when, count: countInForce(dashboard) });
  const intake = sumIntake(custody);
  if (intake.length === 0) return headline.nothing({ when });
  // The share is one of weight, so it must not seem to include litres or pieces.
  const told = custody.keptHere === null ? intake : intake.slice(0, 1);
  return headline.reclaimed({
    when,
    amount: visit.say.list(told.map((quantity) => spellOut(visit, quantity))),
    kept: custody.keptHere === null ? undefined : formatShare(visit, custody.keptHere),
  });
}
