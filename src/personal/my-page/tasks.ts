// A person's to-do list, as Today and the JSON of My page both show it.
import { msOf, type Instant } from '#kernel';

/** `alarm`: drop everything. `high`: a vote or a hearing can be missed. `normal`: somebody is waiting. `low`: good to know. */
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

const rank = ({ urgency }: Task): number => URGENCIES.indexOf(urgency);
const deadlineMsOf = ({ deadline }: Task): number =>
  deadline === undefined ? Number.MAX_SAFE_INTEGER : msOf(deadline);

/** By urgency, then by deadline. */
export const sortByUrgency = (tasks: readonly Task[]): Task[] =>
  tasks.toSorted((a, b) => rank(a) - rank(b) || deadlineMsOf(a) - deadlineMsOf(b));
