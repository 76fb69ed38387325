// The course of each protocol and barrier that has ever been in force: when it was proposed, applied and ended.
import { instantOf, type Instant } from '#kernel';
import { rulesOf, type CharterPart, type Clause } from '#community';
import { temporal, json, nullable, oneOf, type RowsOf, type Row } from '#runtime';
import type { protocolColumns } from './protocol-status.tables.ts';

/** The states of a protocol that has been in force. It is `suspended` while any of its clauses is. */
export const ENACTED_STATES = ['in-force', 'suspended', 'repealed', 'expired'] as const;
export type EnactedState = (typeof ENACTED_STATES)[number];

/** An amendment or a renewal ends one `in-force` phase and starts the next. Its own `proposed` phase overlaps the earlier one. */
export interface Phase {
  /** `proposed` lasts from admission to enactment. */
  readonly kind: 'proposed' | 'in-force';
  readonly proposal: string;
  readonly start: Instant;
  /** Null while it lasts. */
  readonly end: Instant | null;
  /** What that text covered. Only for `in-force` phases, but not for a barrier that was restored. */
  readonly materials?: Materials;
  /** Set if this text replaced a different one. A renewal repeats the text, and is not an amendment. */
  readonly isAmendment?: true;
}

export type Materials = readonly string[] | 'all';

type ProtocolText = Row<typeof protocolColumns>;

export const courseTables = {
  /** Keyed by `courseKey`. */
  course: temporal(
    {
      kind: oneOf<CourseRef['kind']>(),
      /** The protocol's code or the barrier's id. */
      rule: 'text',
      state: oneOf<EnactedState>(),
      title: 'text',
      proposal: 'text',
      materials: json<Materials>(),
      phases: json<readonly Phase[]>(),
      /** For a protocol that has ended, its last row in the table `protocol`. */
      lastText: nullable(json<ProtocolText>()),
    },
    [['kind'], ['kind', 'state']],
  ),
  /** The vote that ratified an emergency decision, keyed by that decision's id. */
  ratification: temporal({ by: 'text' }),
  /** When each proposal was admitted, keyed by its id. */
  admission: temporal({ admittedAt: 'instant' }),
};

type Rows = RowsOf<typeof courseTables>;

export interface CourseRef {
  readonly kind: 'protocol' | 'barrier';
  readonly rule: string;
}

export const courseKey = ({ kind, rule }: CourseRef): CharterPart => `${kind} ${rule}`;

export const materialsKeptBy = (clauses: readonly Clause[]): Materials =>
  materialsCoveredBy(clauses.filter((one) => rulesOf(one).keepsMaterialIn));

export const materialsCoveredBy = (clauses: readonly Clause[]): Materials =>
  clauses.some(({ materials }) => materials === 'all')
    ? 'all'
    : [...new Set(clauses.flatMap(({ materials }) => materials))];

/** The phases so far, with the one that still lasts ended at this time. */
const endPhases = (rows: Rows, ref: CourseRef, time: number): Phase[] =>
  (rows.course.cell(courseKey(ref), 'phases') ?? []).map((phase) => ({ ...phase, end: phase.end ?? instantOf(time) }));

/** Brings a text into force, whether it is the first, an amendment, a renewal, or one that follows a repeal. */
export function startInForce(
  rows: Rows,
  ref: CourseRef,
  text: { readonly title: string; readonly proposal: string; readonly materials: Materials },
  time: number,
  isAmendment = false,
): void {
  const { proposal, materials } = text;
  const key = courseKey(ref);
  const now = instantOf(time);
  // A guardian's order has no admission.
  const admittedAt = rows.admission.cell(proposal, 'admittedAt');
  const phases: Phase[] = [
    ...endPhases(rows, ref, time),
    ...(admittedAt === undefined ? [] : [{ kind: 'proposed', proposal, start: admittedAt, end: now } as const]),
    { kind: 'in-force', proposal, start: now, end: null, materials, ...(isAmendment && { isAmendment }) },
  ];
  rows.course.put(key, { ...ref, ...text, state: 'in-force', phases, lastText: null });
}

export function endInForce(
  rows: Rows,
  ref: CourseRef,
  state: Extract<EnactedState, 'repealed' | 'expired'>,
  time: number,
  lastText: ProtocolText | null = null,
): void {
  rows.course.change(courseKey(ref), { state, phases: endPhases(rows, ref, time), lastText });
}

/** A barrier that an emergency session lifted applies again, because no ordinary vote ratified that. */
export function restoreBarrier(rows: Rows, barrier: string, time: number): void {
  const ref = { kind: 'barrier', rule: barrier } as const;
  const restored: Phase = { kind: 'in-force', proposal: barrier, start: instantOf(time), end: null };
  rows.course.change(courseKey(ref), { state: 'in-force', phases: [...endPhases(rows, ref, time), restored] });
}
