// When the rules on a material were in force, as known at one log position.
import { findPhaseAt, listInForce, type GovernanceTables } from '#governance';
import type { Instant } from '#kernel';
import type { Tenure } from './custody-chain.ts';
import { listRules, type RuleInForce, type RuleVersion } from './finding.ts';
import type { Covered, PastRules } from './past-rules.service.ts';

/** Adds when a version ended. After an outage, its end is recorded later than it was `due`. */
function withEnd(governance: GovernanceTables, version: RuleVersion, due?: Instant | null): RuleInForce {
  const { kind, rule, since } = version;
  const findPhase = (at: Instant | null) =>
    kind === 'expulsion' || at === null ? undefined : findPhaseAt(governance, { kind, rule }, at);
  const end = findPhase(since)?.end ?? null;
  if (end !== null && due && due < end) return { ...version, until: due, isReplaced: false };
  return { ...version, until: end, isReplaced: end !== null && findPhase(end)?.start === end };
}

/** Every version of a protocol or barrier that has covered the material since `from`, earliest first. */
export async function listVersionsCovering(
  governance: GovernanceTables,
  past: PastRules,
  covered: Covered,
  from: Instant,
): Promise<RuleInForce[]> {
  const codes = [covered.material, ...covered.madeOf];
  const versions: RuleInForce[] = [];
  for (const course of governance.course.scan())
    for (const { start, end, materials = course.materials } of listInForce(course)) {
      const mayCover = materials === 'all' || codes.some((code) => materials.includes(code));
      if (!mayCover || (end !== null && end <= from)) continue;
      // Only the text says whether a clause also covers what is made of its material.
      const { protocols, barriers } = await past.covering(covered, start, Infinity);
      const own = {
        protocols: protocols.filter(({ protocol }) => course.kind === 'protocol' && protocol === course.rule),
        barriers: barriers.filter(({ barrier }) => barrier === course.rule),
      };
      const due = (own.protocols[0] ?? own.barriers[0])?.until;
      versions.push(...listRules(own).map((one) => withEnd(governance, { ...one, since: start }, due)));
    }
  return versions.toSorted((a, b) => (a.since ?? '').localeCompare(b.since ?? ''));
}

/** Whether a rule was in force at any moment of a span. A span can be a single instant. */
export function overlaps(
  { since, until }: Pick<RuleInForce, 'since' | 'until'>,
  { from, to }: Pick<Tenure, 'from' | 'to'>,
): boolean {
  const hasBegun = since === null || to === null || since < to || since <= from;
  return hasBegun && (until === null || until > from);
}

/** The version that a handover names, with the times that the spans give it. A lifted barrier can have come back. */
export function dateVersion(
  governance: GovernanceTables,
  known: readonly RuleInForce[],
  version: RuleVersion,
  at: Instant,
): RuleInForce {
  const same = known.filter(({ rule, proposal }) => rule === version.rule && proposal === version.proposal);
  return same.findLast(({ since }) => since !== null && since <= at) ?? withEnd(governance, version);
}
