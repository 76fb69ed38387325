// Which protocols and barriers a period had, and what they covered then.
import type { Phase, ProtocolCourse, ProtocolState } from '#governance';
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

export const listInForce = ({ phases }: Pick<ProtocolCourse, 'phases'>): Phase[] =>
  phases.filter(({ kind }) => kind === 'in-force');

export const covers = (materials: ProtocolCourse['materials'], material: string): boolean =>
  materials === 'all' || materials.includes(material);

export const overlaps = ({ start, end }: Phase, { from, to }: Period, timeZone: string): boolean =>
  dayOf(msOf(start), timeZone) <= to && (end === null || dayOf(msOf(end), timeZone) >= from);

/** Leaves out those that ended before the period or began after it, and the proposals that the reader may not see. */
export function selectCourses({ period, clearance, timeZone, material }: Scope, courses: readonly ProtocolCourse[]) {
  const isShown = ({ phases, materials }: ProtocolCourse): boolean =>
    phases.some(
      (phase) =>
        overlaps(phase, period, timeZone) && (material === undefined || covers(phase.materials ?? materials, material)),
    );
  return courses
    .map((one) => ({ ...one, phases: clearance.decisions ? one.phases : listInForce(one) }))
    .filter(isShown)
    .toSorted((a, b) => RANKS[a.state] - RANKS[b.state]);
}

/** Looks up the keys of what protects a material now or, for a period that is over, did at some time in it. */
export function createProtectionLookup({ period, today, timeZone }: Scope, courses: readonly ProtocolCourse[]) {
  const applies = (phase: Phase) => (period.to < today ? overlaps(phase, period, timeZone) : phase.end === null);
  const texts = courses.flatMap((course) =>
    listInForce(course)
      .filter(applies)
      .map(({ materials = course.materials }) => ({ key: course.key, materials })),
  );
  return (material: string): string[] => [
    ...new Set(texts.filter(({ materials }) => covers(materials, material)).map(({ key }) => key)),
  ];
}
