// An item of a person's to-do list, as `GET /my-page` and the Today page show it.
import type { Instant } from '#kernel';

/**
 * How urgent a task is:
 * - alarm: it needs attention right now
 * - high: the person could miss a vote or a hearing
 * - normal: somebody is waiting for them
 * - low: for information only
 */
export const URGENCIES = ['alarm', 'high', 'normal', 'low'] as const;
export type Urgency = (typeof URGENCIES)[number];

export interface Task {
  /** A stable name that API clients rely on. */
  readonly kind: string;
  readonly urgency: Urgency;
  readonly title: string;
  /** The label of its button. */
  readonly action: string;
  readonly href: string;
  /** The last moment to act. For a session, when it begins. */
  readonly deadline?: Instant | undefined;
}
