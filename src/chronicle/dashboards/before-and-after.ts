// How much of a protocol's materials went to outsiders before and after it first took effect.
import { coversMaterial } from '#community';
import { sumMeasure, toFigureFilter, type LedgerTables } from '#custody';
import { listRunsInForce, type ProtocolCourse } from '#governance';
import { addDays, countDays, dayOf, msOf, type Day } from '#kernel';
import type { BeforeAndAfter } from './dashboard.ts';
import type { Scope } from './scope.ts';

const MIN_SPAN_DAYS = 14;
const MAX_SPAN_DAYS = 90;

const daysBetween = (from: Day, to: Day): number => countDays({ from, to }) - 1;

/**
 * The day on which a protocol first took effect, what it covered, and how many days on each side can be compared. That
 * day is in neither span, because it has hours of both. Undefined for a barrier, or a protocol on no material.
 */
function findFirstEffect({ timeZone, today, salesFrom }: Scope, course: ProtocolCourse) {
  const [run = []] = listRunsInForce(course);
  const [first] = run;
  const materials = first?.materials ?? course.materials;
  if (!first || course.kind === 'barrier' || materials.length === 0) return undefined;
  const day = dayOf(msOf(first.start), timeZone);
  const end = run.at(-1)?.end;
  const lastDay = end ? addDays(dayOf(msOf(end), timeZone), -1) : today;
  return { day, materials, daysBefore: daysBetween(salesFrom, day), daysAfter: daysBetween(day, lastDay) };
}

/** Null if either span would be too short. */
export function compareBeforeAndAfter(
  ledger: LedgerTables,
  scope: Scope,
  course: ProtocolCourse,
): BeforeAndAfter | null {
  const { material } = scope;
  const effect = findFirstEffect(scope, course);
  if (!effect || (material !== undefined && !coversMaterial(effect, material))) return null;
  const days = Math.min(effect.daysBefore, effect.daysAfter, MAX_SPAN_DAYS);
  if (days < MIN_SPAN_DAYS) return null;
  const before = { from: addDays(effect.day, -days), to: addDays(effect.day, -1) };
  const after = { from: addDays(effect.day, 1), to: addDays(effect.day, days) };
  const measure = 'passedOn';
  const materials = material === undefined ? effect.materials : [material];
  const filter = toFigureFilter(materials);
  const [amountsBefore = [], amountsAfter = []] = sumMeasure(ledger, measure, [before, after], filter);
  return {
    measure,
    materials,
    before: { ...before, amounts: amountsBefore },
    after: { ...after, amounts: amountsAfter },
  };
}
