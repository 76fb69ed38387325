// A person's to-do list. The Today page and the `GET /my-page` API both show it.
import { msOf, type Instant } from '#kernel';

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

export interface JoinableTask extends Task {
  /** The path of the thing whose row it joins on Today, if that is not `href`. The API leaves it out. */
  readonly partOf?: string | undefined;
  /** The form that its button on Today sends, if one tap is enough. The API leaves it out. */
  readonly sends?: { readonly action: string; readonly values?: Readonly<Record<string, string>> };
}

const urgencyRankOf = ({ urgency }: Task): number => URGENCIES.indexOf(urgency);
const deadlineMsOf = ({ deadline }: Task): number =>
  deadline === undefined ? Number.MAX_SAFE_INTEGER : msOf(deadline);

/** Sorts tasks by urgency, then by deadline. */
export const sortByUrgency = (tasks: readonly Task[]): Task[] =>
  tasks.toSorted((a, b) => urgencyRankOf(a) - urgencyRankOf(b) || deadlineMsOf(a) - deadlineMsOf(b));
