// Names the votes that an act touches, although it breaks none of them.
import { coversMaterial, rulesOf } from '#community';
import {
  barriersCovering,
  listCoursesUnderWay,
  mandatesView,
  protocolsCovering,
  protocolStatusView,
  materialsCoveredBy,
  findResultTime,
  listInForce,
  type GovernanceTables,
  type Phase,
} from '#governance';
import type { Instant } from '#kernel';
import { materialInWords } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';

export interface KeepingRule {
  readonly id: string;
  readonly title: string;
}

export type KeepingRules = (material: string, madeOf?: readonly string[] | null) => KeepingRule[];

/** Looks up the barriers and protocols that keep a material or a product here. */
export async function loadKeepingRules(visit: Visit): Promise<KeepingRules> {
  const [governance, mandates] = await Promise.all([visit.read(protocolStatusView), visit.read(mandatesView)]);
  return (material, madeOf) => [
    ...protocolsCovering(governance, material, visit.now, madeOf ?? [])
      .filter(({ clauses, suspended }) => [...clauses, ...suspended].some((one) => rulesOf(one).keepsMaterialIn))
      .map(({ protocol: id, title }) => ({ id, title })),
    ...barriersCovering(mandates, material, visit.now, madeOf ?? []).map(({ barrier: id, title }) => ({ id, title })),
  ];
}

/** `“Copper stays” and “Blockade”`. Undefined if there are none beyond those in `except`. */
export function quoteTitles(
  { words, say }: Visit,
  rules: readonly KeepingRule[],
  except: readonly KeepingRule[] = [],
): string | undefined {
  const further = rules.filter((rule) => !except.some(({ id }) => id === rule.id));
  return say.list(further.map(({ title }) => words.people.said({ text: title }))) || undefined;
}

const hasResultBy = (governance: GovernanceTables, proposal: string, at: Instant): boolean =>
  (findResultTime(governance, proposal) ?? at) <= at;

/** A sentence for each protocol that was carried, but does not apply to these materials yet. */
export async function describeCarriedProtocols(
  visit: Visit,
  materials: readonly string[],
  at?: Instant,
): Promise<string[]> {
  const governance = await visit.read(protocolStatusView);
  return [...listCoursesUnderWay(governance)].flatMap((course) => {
    const inForce = { materials: materialsCoveredBy(governance.protocol.get(course.key)?.clauses ?? []) };
    const covered = [...new Set(materials)].filter(
      (one) => coversMaterial(course, one) && !coversMaterial(inForce, one),
    );
    if (course.state !== 'passed' || covered.length === 0 || (at && !hasResultBy(governance, course.proposal, at)))
      return [];
    const { timelockedUntil, contestableUntil } = governance.proposal.require(course.proposal);
    const start = timelockedUntil ?? contestableUntil;
    return visit.words.materials.refused.carried({
      title: course.title,
      materials: visit.say.list(covered.map((material) => materialInWords(visit, material))),
      when: start !== null && start > visit.now ? visit.say.dayAndTime(start) : undefined,
    });
  });
}

/** The same for a sale at an earlier time, which also names the protocols that have taken effect since. */
export async function describeWaitsAt(visit: Visit, materials: readonly string[], at: Instant): Promise<string[]> {
  const governance = await visit.read(protocolStatusView);
  const ended = [...governance.course.scan({ kind: 'protocol' })].flatMap((course) => {
    const phases = listInForce(course);
    const covers = (phase: Phase | undefined, material: string) =>
      coversMaterial({ materials: phase?.materials ?? [] }, material);
    const then = phases.find(({ start, end }) => start <= at && (end === null || at < end));
    const next = phases.find(({ start, proposal }) => at < start && hasResultBy(governance, proposal, at));
    if (!next || !materials.some((one) => covers(next, one) && !covers(then, one))) return [];
    return visit.words.materials.refused.soldInWait({ title: course.title, when: visit.say.dayAndTime(next.start) });
  });
  return [...ended, ...(await describeCarriedProtocols(visit, materials, at))];
}
