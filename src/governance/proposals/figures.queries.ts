// The votes of periods, and each protocol's course over time. Does no access control.
import type { Instant, Period } from '#kernel';
import type { GovernanceTables } from './queries.ts';

/** The votes that were decided in a period. Their turnout is `voted / eligible`. */
export interface VoteCount {
  readonly votes: number;
  readonly eligible: number;
  readonly voted: number;
}

/** @param steps periods that follow each other without a gap */
export function countVotes(_governance: GovernanceTables, steps: readonly Period[], _timeZone: string): VoteCount[] {
  return steps.map(() => ({ votes: 0, eligible: 0, voted: 0 }));
}

/** A protocol is `suspended` while any of its clauses is. */
export const PROTOCOL_STATES = [
  'proposed',
  'voting',
  'passed',
  'in-force',
  'suspended',
  'repealed',
  'expired',
] as const;
export type ProtocolState = (typeof PROTOCOL_STATES)[number];

/** An amendment ends one `in-force` phase and starts the next. Its own `proposed` phase overlaps the earlier one. */
export interface Phase {
  /** `proposed` lasts from admission to enactment. */
  readonly kind: 'proposed' | 'in-force';
  readonly proposal: string;
  readonly start: Instant;
  /** Null while it lasts. */
  readonly end: Instant | null;
}

export interface ProtocolCourse {
  readonly kind: 'protocol' | 'barrier';
  /** The protocol's code or the barrier's id, as refusals name it. */
  readonly key: string;
  /** As it was typed. */
  readonly title: string;
  /** A barrier that was lifted is `repealed`, and one that lapsed is `expired`. */
  readonly state: ProtocolState;
  /** The proposal of its latest text. */
  readonly proposal: string;
  /** The codes of the materials that its latest text covers. */
  readonly materials: readonly string[] | 'all';
  readonly phases: readonly Phase[];
}

/** Every protocol and barrier that has ever been in force, and every admitted proposal for a new protocol that is under way. */
export function listProtocolCourses(_governance: GovernanceTables): ProtocolCourse[] {
  return [];
}
