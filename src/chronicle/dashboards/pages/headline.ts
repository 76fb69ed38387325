// The sentence that sums up a period.
import { listInForce } from '#governance';
import type { Quantity } from '#kernel';
import type { Sentence } from '#messages';
import { materialInWords } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';
import { sumLeaving, showsLosses, type CustodyShown, type Dashboard } from '../index.ts';
import type { Outcome } from '../texts.ts';
import { findNamedPeriod } from './named-periods.ts';
import { dayIn, formatPeriod, isWhole } from './time-axis.tsx';
import { formatShare } from './wording.ts';

/** What came from outsiders is mentioned if it is more than this share of the intake. */
const NOTABLE = 0.05;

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
function spellOut(visit: Visit, quantity: Quantity): string {
  const tonnes = Number(quantity.amount) / 1000;
  if (quantity.unit !== 'KGM' || tonnes < 10) return visit.formatQuantity(quantity);
  return visit.words.units.TNE({ amount: visit.say.decimal(tonnes), isPlural: true });
}

const countInForce = (dashboard: Dashboard): number =>
  dashboard.protocols.filter(
    (one) => one.kind === 'protocol' && listInForce(one).some(({ start }) => dayIn(dashboard, start) <= dashboard.to),
  ).length;

/** How a sentence on the intake ends: with the share that stayed, or with what the reader may know instead. */
function describeOutcome(visit: Visit, custody: CustodyShown): { outcome: Outcome; figure: string } {
  const { keptHere, wentOut, unit, intake } = custody;
  // Weights say nothing about an intake that had only litres or pieces.
  if (keptHere === null && intake.length > 0 && intake[0]?.unit !== unit) return { outcome: 'none', figure: '' };
  if (keptHere !== null) return { outcome: 'kept', figure: formatShare(visit, keptHere) };
  if (showsLosses(custody)) return { outcome: Number(sumLeaving(custody)) > 0 ? 'moreLeft' : 'none', figure: '' };
  if (Number(wentOut) > 0) return { outcome: 'wentOut', figure: spellOut(visit, { amount: wentOut, unit }) };
  return { outcome: Number(wentOut) < 0 ? 'moreCame' : 'none', figure: '' };
}

/** What came in and what became of it, for the dashboard's headline and the wall's. */
export function summariseIntake(visit: Visit, custody: CustodyShown) {
  const { intake, takenIn, received, unit } = custody;
  const ending = describeOutcome(visit, custody);
  // The share is of one unit, so it must not seem to include the others.
  const told = ending.outcome === 'kept' ? intake.filter((one) => one.unit === unit) : intake;
  return {
    amount: told.length > 0 ? visit.say.list(told.map((quantity) => spellOut(visit, quantity))) : undefined,
    received:
      received !== null && Number(received) > Number(takenIn) * NOTABLE
        ? spellOut(visit, { amount: received, unit })
        : undefined,
    ...ending,
  };
}

/** `In 2147 we reclaimed 1,382 tonnes and kept 89% here.` A reader who may not see that is told of the protocols. */
export function describeCustody(visit: Visit, dashboard: Dashboard): Sentence {
  const { headline } = visit.words.dashboards;
  const { custody, material } = dashboard;
  const when = describeWhen(visit, dashboard);
  if (!custody) return headline.protocols({ when, count: countInForce(dashboard) });
  const name = material === null ? undefined : materialInWords(visit, material);
  return headline.reclaimed({ when, material: name, ...summariseIntake(visit, custody) });
}
