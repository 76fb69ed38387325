// Names the votes that an act touches, although it breaks none of them.
import { coversMaterial, rulesOf, type Clause } from '#community';
import {
  barriersCovering,
  listCoursesUnderWay,
  mandatesView,
  protocolsCovering,
  protocolStatusView,
  listProposedProtocols,
  findResultTime,
  listInForce,
  type GovernanceTables,
  type Phase,
  findEarliestStart,
  materialsCoveredBy,
  materialsKeptBy,
} from '#governance';
import { seesDecision, type Instant } from '#kernel';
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

/** The parties that a clause bars by name, apart from those with a quota or an exception. */
export function listBarredBuyers(clause: Clause): readonly string[] {
  if (clause.kind !== 'untouchable' || clause.parties === 'all-external') return [];
  const { parties, exceptions, quotas = [] } = clause;
  return parties.filter((party) => !exceptions.includes(party) && !quotas.some((quota) => quota.party === party));
}

/** A barred buyer could come as a private one, whose name nobody enters. Undefined if nobody is barred. */
export async function describeBarredBuyers(visit: Visit, materials: readonly string[]): Promise<string | undefined> {
  const { protocol } = await visit.read(protocolStatusView);
  const clauses = [...protocol.scan()].flatMap((row) => row.clauses);
  const covering = clauses.filter((clause) => materials.some((material) => coversMaterial(clause, material)));
  const names = [...new Set(covering.flatMap(listBarredBuyers))].map((party) => visit.name(party));
  return names.length === 0
    ? undefined
    : visit.words.materials.refused.notPrivately({ names: visit.say.list(names, 'disjunction') });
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

function readClauses({ proposal }: GovernanceTables, id: string | undefined, code: string): readonly Clause[] {
  const row = proposal.get(id ?? '');
  return (row && listProposedProtocols(row).find(({ protocol }) => protocol === code)?.clauses) ?? [];
}

/** The materials that a new text is the first to name, or the first to keep here. */
function listNewlyBound(materials: readonly string[], before: readonly Clause[], after: readonly Clause[]): string[] {
  const lists = [materialsCoveredBy, materialsKeptBy].map((list) => ({ old: list(before), next: list(after) }));
  return [...new Set(materials)].filter((one) =>
    lists.some(({ old, next }) => coversMaterial({ materials: next }, one) && !coversMaterial({ materials: old }, one)),
  );
}

/** A sentence for each protocol that was carried, but does not apply to these materials yet. */
export async function describeCarriedProtocols(
  visit: Visit,
  materials: readonly string[],
  at?: Instant,
): Promise<string[]> {
  const governance = await visit.read(protocolStatusView);
  return [...listCoursesUnderWay(governance)].flatMap(({ key, title, state, proposal }) => {
    if (state !== 'passed' || !seesDecision(visit.viewer, proposal)) return [];
    if (at && !hasResultBy(governance, proposal, at)) return [];
    const inForce = governance.protocol.get(key)?.clauses ?? [];
    const covered = listNewlyBound(materials, inForce, readClauses(governance, proposal, key));
    if (covered.length === 0) return [];
    const start = findEarliestStart(governance.proposal.require(proposal));
    return visit.words.materials.refused.carried({
      title,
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
    const then = phases.find(({ start, end }) => start <= at && (end === null || at < end));
    const next = phases.find(({ start }) => at < start);
    if (!next || !hasResultBy(governance, next.proposal, at)) return [];
    const clausesOf = (phase: Phase | undefined) => readClauses(governance, phase?.proposal, course.rule);
    if (listNewlyBound(materials, clausesOf(then), clausesOf(next)).length === 0) return [];
    return visit.words.materials.refused.soldInWait({ title: course.title, when: visit.say.dayAndTime(next.start) });
  });
  return [...ended, ...(await describeCarriedProtocols(visit, materials, at))];
}
