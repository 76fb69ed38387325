// Which protocols and barriers a period had, and what they covered then.
import { coversMaterial } from '#community';
import { listInForce, type Phase, type ProtocolCourse, type ProtocolState } from '#governance';
import { dayOf, msOf, type Period } from '#kernel';
import type { Scope } from './scope.ts';

/** In force, then under way, then ended. */
export const RANKS: Readonly<Record<ProtocolState, number>> = {
  'in-force': 0,
  suspended: 0,
  passed: 1,
  voting: 1,
  proposed: 1,
  repealed: 2,
  expired: 2,
};

/** Whether the text of one of a course's phases covered the material. */
export const phaseCovers = (
  course: ProtocolCourse,
  { materials = course.materials }: Phase,
  material: string,
): boolean => coversMaterial({ materials }, material);

export const overlaps = ({ start, end }: Phase, { from, to }: Period, timeZone: string): boolean =>
  dayOf(msOf(start), timeZone) <= to && (end === null || dayOf(msOf(end), timeZone) >= from);

/** Leaves out those that ended before the period or began after it, and the proposals that the reader may not see. */
export function selectCourses({ period, clearance, timeZone, material }: Scope, courses: readonly ProtocolCourse[]) {
  const isShown = (course: ProtocolCourse): boolean =>
    course.phases.some(
      (phase) => overlaps(phase, period, timeZone) && (material === undefined || phaseCovers(course, phase, material)),
    );
  return courses
    .map((one) => ({ ...one, phases: clearance.decisions ? one.phases : listInForce(one) }))
    .filter(isShown)
    .toSorted((a, b) => RANKS[a.state] - RANKS[b.state]);
}

/** Looks up the keys of what protects a material now or, for a period that is over, did at some time in it. */
export function createProtectionLookup({ period, today, timeZone }: Scope, courses: readonly ProtocolCourse[]) {
  const applies = (phase: Phase) => (period.to < today ? overlaps(phase, period, timeZone) : phase.end === null);
  const applying = courses.map((course) => ({ course, phases: listInForce(course).filter(applies) }));
  return (material: string): string[] => [
    ...new Set(
      applying.flatMap(({ course, phases }) =>
        phases.some((one) => phaseCovers(course, one, material)) ? course.key : [],
      ),
    ),
  ];
}
