// Each protocol's course over time, with the proposals for it that are under way. Does no access control.
import type { Instant } from '#kernel';
import {
  courseKey,
  ENACTED_STATES,
  materialsCoveredBy,
  type CourseRef,
  type Materials,
  type Phase,
} from './courses.rows.ts';
import type { ProposalState } from '../proposal-state/machine.ts';
import { isElection } from '../proposal-state/measure.ts';
import type { GovernanceTables, ProposalRow } from './protocol-status.queries.ts';

export const PROTOCOL_STATES = ['proposed', 'voting', 'passed', ...ENACTED_STATES] as const;
export type ProtocolState = (typeof PROTOCOL_STATES)[number];

export interface ProtocolCourse {
  readonly kind: 'protocol' | 'barrier';
  /** The protocol's code or the barrier's id, as refusals name it. */
  readonly key: string;
  /** As it was typed. */
  readonly title: string;
  /**
   * A barrier that was lifted is `repealed`, and one that lapsed is `expired`. A proposal that is under way does not
   * change the state of a protocol that has been in force.
   */
  readonly state: ProtocolState;
  /** The proposal of its latest text. For a barrier that a guardian raised, this is the id of the order. */
  readonly proposal: string;
  /** The codes of the materials that its latest text covers. */
  readonly materials: Materials;
  readonly phases: readonly Phase[];
}

export interface TimeInForce {
  readonly since: Instant;
  /** The latest amendment since then. */
  readonly amendedAt: Instant | undefined;
}

export const listInForce = ({ phases }: Pick<ProtocolCourse, 'phases'>): Phase[] =>
  phases.filter(({ kind }) => kind === 'in-force');

/** The phases in force, by unbroken runs. An amendment or a renewal starts a phase as the one before it ends. */
export function listRunsInForce(course: Pick<ProtocolCourse, 'phases'>): Phase[][] {
  const runs: Phase[][] = [];
  for (const phase of listInForce(course)) {
    const run = runs.at(-1);
    if (run?.at(-1)?.end === phase.start) run.push(phase);
    else runs.push([phase]);
  }
  return runs;
}

/** The latest run in force, even if it has ended. Undefined for a protocol that has only been proposed. */
export function findTimeInForce(phases: readonly Phase[]): TimeInForce | undefined {
  const [first, ...later] = listRunsInForce({ phases }).at(-1) ?? [];
  return first && { since: first.start, amendedAt: later.findLast(({ isAmendment }) => isAmendment)?.start };
}

/** Leaves out the proposals that are under way. */
export const listProtocolPhases = ({ course }: Pick<GovernanceTables, 'course'>, code: string): readonly Phase[] =>
  course.get(courseKey({ kind: 'protocol', rule: code }))?.phases ?? [];

/** The version of a protocol or barrier that had last come into force by a time. */
export const findPhaseAt = (
  { course }: Pick<GovernanceTables, 'course'>,
  ref: CourseRef,
  at: Instant,
): Phase | undefined =>
  course.get(courseKey(ref))?.phases.findLast(({ kind, start }) => kind === 'in-force' && start <= at);

/** The states of admitted proposals that can still be enacted, those closest to it first. */
const UNDER_WAY: readonly (readonly [ProtocolState, readonly ProposalState[]])[] = [
  ['passed', ['passed', 'timelocked', 'contestable']],
  ['voting', ['unsealing', 'voting-closed', 'canvass', 'polls-closed', 'override-voting', 'vetoed', 'voting']],
  ['proposed', ['frozen', 'deliberation', 'needs-rebase']],
];

/** The protocols that a proposal would enact. Until an election is decided, those are all its options. */
export function listProposedProtocols({ title, measure, elected }: ProposalRow) {
  const texts = isElection(measure)
    ? measure.options.filter(({ option }) => elected === null || option === elected)
    : [{ title, measure }];
  return texts.flatMap((text) =>
    text.measure.kind === 'adopt-protocol' ? { ...text.measure, title: text.title } : [],
  );
}

/** Each proposed protocol as a course of its own, as if nothing else had that code. */
export function* listCoursesUnderWay({ proposal: proposals, admission }: GovernanceTables): Generator<ProtocolCourse> {
  for (const [state, proposalStates] of UNDER_WAY)
    for (const proposalState of proposalStates)
      for (const kind of ['adopt-protocol', 'choose-one'] as const)
        for (const row of proposals.scan({ kind, state: proposalState })) {
          const proposal = row.key;
          const start = admission.get(proposal)?.admittedAt ?? row.standsSince;
          const phases = [{ kind: 'proposed', proposal, start, end: null }] as const;
          for (const { protocol: key, title, clauses } of listProposedProtocols(row))
            yield { kind: 'protocol', key, title, state, proposal, materials: materialsCoveredBy(clauses), phases };
        }
}

/**
 * Every protocol and barrier that has ever been in force, and every admitted proposal for a new protocol that is under
 * way. Rival proposals for one code share a course, named after the one that is furthest along.
 * @param includes leaves out some proposals, but not what they put in force
 */
export function listProtocolCourses(
  governance: GovernanceTables,
  includes = (_proposal: string): boolean => true,
): ProtocolCourse[] {
  const courses = new Map<string, ProtocolCourse>();
  const isShown = ({ kind, proposal }: Phase): boolean => kind === 'in-force' || includes(proposal);
  for (const { key, kind, rule, title, state, proposal, materials, phases } of governance.course.scan())
    courses.set(key, { kind, key: rule, title, state, proposal, materials, phases: phases.filter(isShown) });
  for (const proposed of listCoursesUnderWay(governance)) {
    if (!includes(proposed.proposal)) continue;
    const key = courseKey({ kind: 'protocol', rule: proposed.key });
    const known = courses.get(key);
    // The charter records an enactment a moment before the proposal does.
    if (known?.phases.some(({ proposal }) => proposal === proposed.proposal)) continue;
    courses.set(key, known ? { ...known, phases: [...known.phases, ...proposed.phases] } : proposed);
  }
  return [...courses.values()];
}
